package io.flotilla.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.broker.config.ConfigException;
import java.io.IOException;
import java.net.BindException;
import java.nio.file.AccessDeniedException;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

class StartFailureTest {
    @Test
    void shouldAskForFreeSpaceWhateverTheFailedStepAdvises() {
        IOException full = new IOException("No space left on device");

        assertThat(text(new IOException("cannot write /data/raft: No space left on device; check the path", full)))
                .contains("why: cannot write /data/raft: No space left on device\n", "try: free space");
    }

    @Test
    void shouldTellAForeignAddressAndAPrivilegedPortFromAPortInUse() {
        String message = "cannot listen on a:80; stop the process that uses the port";

        assertThat(text(new IOException(message, new BindException("Cannot assign requested address"))))
                .contains("try: give listeners an address of this machine");
        assertThat(text(new IOException(message, new BindException("Permission denied"))))
                .contains("try: choose a port of 1024 or higher");
        assertThat(text(new IOException(message, new BindException("Address already in use"))))
                .contains("try: stop the process that uses the port");
    }

    @Test
    void shouldNameCauseAndRemedyOfAnErrorThatCameByFutures() {
        Throwable failure = new CompletionException(new IOException(new UnsatisfiedLinkError("x.so: failed to map")));

        assertThat(StartFailure.of(failure).text("cannot start"))
                .isEqualTo("""
                error: cannot start
                  why: a native library cannot be loaded: x.so: failed to map
                  try: allow programs to run from %s (no noexec), or name another directory with the JVM's flag\
                 -Djava.io.tmpdir=DIRECTORY
                """.formatted(System.getProperty("java.io.tmpdir")));
    }

    @Test
    void shouldExplainEveryKindOfFailure() {
        assertThat(text(new OutOfMemoryError("Java heap space"))).contains("Java heap space", "FLOTILLA_HEAP");
        assertThat(text(new NoClassDefFoundError("a/B"))).contains("a/B", "unpack the distribution again");
        assertThat(text(new AccessDeniedException("/srv/a"))).contains("why: /srv/a: permission denied");
        assertThat(text(new IOException("no room; make some"))).contains("why: no room\n  try: make some\n");
        assertThat(text(new IOException(new ConfigException("taken", "choose another"))))
                .contains("why: taken\n  try: choose another\n");
        assertThat(text(new IllegalStateException("x"))).contains("IllegalStateException: x", "this is a bug");
        assertThat(StartFailure.of(new IllegalStateException("x")).expected()).isFalse();
    }

    private static String text(Throwable failure) {
        return StartFailure.of(failure).text("cannot start");
    }
}
