package io.flotilla.broker.kafka.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.broker.access.ClientConnection;
import io.flotilla.broker.access.Security;
import io.flotilla.broker.access.TestCa;
import io.flotilla.broker.config.listener.SecurityMode;
import io.flotilla.broker.config.listener.SecuritySettings;
import io.flotilla.broker.kafka.Handlers;
import io.flotilla.broker.kafka.RefusalLog;
import io.flotilla.broker.metrics.BrokerMetrics;
import io.flotilla.broker.produce.ByteBudget;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A silent client keeps its connection only if it need not log in. */
class AuthenticationHandlerTest {
    private static final int BYTES_MAX = 10_000;

    @ParameterizedTest
    @CsvSource({"REQUIRED, false", "OPTIONAL, true"})
    void shouldBoundTheTimeForALoginThatIsNeeded(SecurityMode mode, boolean staysOpen, @TempDir Path directory)
            throws IOException {
        var certificates = new SecuritySettings.Certificates(
                new TestCa("brokers").write(directory, TestCa.ofBroker(1)),
                Optional.empty(),
                "DEFAULT",
                1,
                List.of("127.0.0.1"));
        try (Security security =
                        Security.open(new SecuritySettings(mode, true, Optional.of(certificates)), 1, Optional::empty);
                BrokerMetrics metrics = BrokerMetrics.open()) {
            FrameDecoder gate = new FrameDecoder(
                    new ByteBudget(BYTES_MAX), new Overdraft(), BYTES_MAX, new ReadingClock(System::nanoTime));
            ClientConnection client = security.clients().open(ClientConnection.Protocol.KAFKA, "::1", null);
            Handlers handlers = new Handlers(metrics.clients());
            EmbeddedChannel channel = new EmbeddedChannel(
                    gate,
                    new AuthenticationHandler(
                            gate,
                            handlers,
                            security,
                            LoginPolicy.DEFAULT,
                            new RefusalLog(),
                            client,
                            Runnable::run,
                            (principal, login) -> {
                                throw new AssertionError(principal + " is served without a request");
                            }));

            channel.advanceTimeBy(AuthenticationHandler.LOGIN_TIME_MAX.toSeconds() + 1, TimeUnit.SECONDS);
            channel.runScheduledPendingTasks();

            assertThat(channel.isOpen()).isEqualTo(staysOpen);
            channel.finishAndReleaseAll();
        }
    }
}
