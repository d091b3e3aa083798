package io.flotilla.raftlog.raft.ratis.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.raftlog.tls.TlsProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The same connections and rejections with the other implementation of TLS. */
@EnabledOnOs(OS.LINUX)
class NettyWireBoringSslTest extends NettyWireTlsTest {
    @Override
    TlsProvider provider() {
        return TlsProvider.named("boringssl");
    }

    @Test
    void shouldBeTheAutomaticChoice() {
        assertThat(TlsProvider.named("auto")).isEqualTo(TlsProvider.BORINGSSL);
    }
}
