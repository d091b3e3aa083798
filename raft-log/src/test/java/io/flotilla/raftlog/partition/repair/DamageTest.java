package io.flotilla.raftlog.partition.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.raftlog.index.FailedIndex;
import io.flotilla.raftlog.raft.DamagedMember;
import io.flotilla.raftlog.raft.StoppedMember;
import io.flotilla.raftlog.segment.CorruptLog;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DamageTest {
    private static Damage of(Throwable failure) {
        return Damage.of(Optional.of(failure));
    }

    @Test
    void shouldOpenAgainOnlyWhatStoppedWithoutItsDisk() {
        assertThat(of(new StoppedMember("a thread ended", new IllegalStateException())))
                .isEqualTo(Damage.STOPPED);
        assertThat(of(new FailedIndex("too often", new IOException("Input/output error"))))
                .isEqualTo(Damage.STOPPED);
        assertThat(of(new IOException("not applied", new OutOfMemoryError()))).isEqualTo(Damage.STOPPED);
        assertThat(of(new IOException("the Raft log failed", new IOException("Input/output error"))))
                .isEqualTo(Damage.NONE);
        assertThat(of(new IllegalStateException("a bug would only be met again")))
                .isEqualTo(Damage.NONE);
        assertThat(Damage.of(Optional.empty())).isEqualTo(Damage.NONE);
    }

    @Test
    void shouldGoByTheWorstOfAllCauses() {
        assertThat(of(new StoppedMember("stopped", new CorruptLog("a segment"))))
                .isEqualTo(Damage.FILES);
        assertThat(of(new IOException(new StoppedMember("stopped", new DamagedMember("the log is gone")))))
                .isEqualTo(Damage.MEMBER);
    }
}
