package io.flotilla.raftlog.raft.ratis.net;

import io.flotilla.raftlog.tls.TlsProvider;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The same connections and rejections with the other implementation of TLS. */
@EnabledOnOs(OS.LINUX)
class NettyWireBoringSslTest extends NettyWireTlsTest {
    @Override
    TlsProvider provider() {
        return TlsProvider.named("boringssl");
    }
}
