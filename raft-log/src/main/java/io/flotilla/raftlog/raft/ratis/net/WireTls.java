package io.flotilla.raftlog.raft.ratis.net;

import io.flotilla.protocol.tls.CertificateReloader;
import io.flotilla.raftlog.tls.CaTrustManager;
import io.flotilla.raftlog.tls.PeerCertificate;
import io.flotilla.raftlog.tls.TlsFiles;
import io.flotilla.raftlog.tls.TlsIdentity;
import io.flotilla.raftlog.tls.TlsProvider;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.Nullable;

/**
 * Mutual TLS on the Raft port. Each side presents a certificate that is signed by a CA the other trusts and that
 * identifies the server named in its hello. Host names are not verified, because a server can be reached under several.
 *
 * <p>Threading: thread-safe.
 */
public final class WireTls {
    private static final String PROTOCOL = "TLSv1.3";

    /** Limits the wait to flush close_notify to a peer that does not read, so that the close is noticed promptly. */
    private static final long CLOSE_NOTIFY_MILLIS_MAX = 100;

    private record Contexts(SslContext dialing, SslContext accepting) {}

    private final Supplier<Contexts> contexts;

    private WireTls(Supplier<Contexts> contexts) {
        this.contexts = contexts;
    }

    /**
     * Loads a server's TLS files, and reloads them when they change.
     *
     * @throws io.flotilla.raftlog.tls.UnusableTlsFile if peers would not accept them as those of {@code self}
     */
    public static WireTls open(TlsFiles files, String realm, RaftPeerId self) throws IOException {
        CertificateReloader<Contexts> reloader =
                CertificateReloader.forBroker(List.of(files.certificate(), files.key(), files.caCertificates()), () -> {
                    TlsIdentity identity = TlsIdentity.load(files);
                    identity.requirePeer(realm, self.toString());
                    return contextsOf(identity, files.provider());
                });
        return new WireTls(reloader::reloadIfChanged);
    }

    static WireTls of(TlsIdentity identity, TlsProvider provider) throws SSLException {
        Contexts fixed = contextsOf(identity, provider);
        return new WireTls(() -> fixed);
    }

    private static Contexts contextsOf(TlsIdentity identity, TlsProvider provider) throws SSLException {
        X509Certificate[] chain = identity.chain().toArray(X509Certificate[]::new);
        CaTrustManager caTrustManager = new CaTrustManager(identity.caCertificates());
        SslContext dialing = SslContextBuilder.forClient()
                .keyManager(identity.key(), chain)
                .trustManager(caTrustManager)
                .sslProvider(provider.inNetty())
                .protocols(PROTOCOL)
                .endpointIdentificationAlgorithm(null)
                .build();
        SslContext accepting = SslContextBuilder.forServer(identity.key(), chain)
                .trustManager(caTrustManager)
                .clientAuth(ClientAuth.REQUIRE)
                .sslProvider(provider.inNetty())
                .protocols(PROTOCOL)
                .build();
        return new Contexts(dialing, accepting);
    }

    /**
     * Returns the TLS handlers for the front of a channel's pipeline, in order.
     *
     * @param dialed the peer of an outbound channel; null for an inbound one
     * @param handshakeMillisMax the timeout after which an unfinished handshake closes the channel
     * @param failed runs if the other side is reachable but appears not to speak TLS
     */
    List<ChannelHandler> handlers(
            Channel channel,
            @Nullable RaftPeerId dialed,
            RejectionCounter rejectionCounter,
            long handshakeMillisMax,
            Runnable failed) {
        Contexts now = contexts.get();
        SslHandler tls = (dialed == null ? now.accepting() : now.dialing()).newHandler(channel.alloc());
        tls.setHandshakeTimeoutMillis(handshakeMillisMax);
        tls.setCloseNotifyFlushTimeoutMillis(CLOSE_NOTIFY_MILLIS_MAX);
        return List.of(tls, new TlsHandshakeHandler(rejectionCounter, dialed, failed));
    }

    static boolean isEncrypted(Channel channel) {
        return channel.pipeline().get(SslHandler.class) != null;
    }

    /**
     * Verifies that the peer's certificate identifies the server that it claims to be.
     *
     * @throws BadFrameException if it does not
     */
    static void requireName(Channel channel, String realm, RaftPeerId claimed) throws BadFrameException {
        X509Certificate shown = certificate(channel);
        if (!PeerCertificate.identifies(shown, realm, claimed.toString())) {
            throw new BadFrameException(
                    RejectionCounter.Reason.WRONG_CERTIFICATE,
                    "its certificate names " + PeerCertificate.namesIn(shown) + ", it claims to be "
                            + PeerCertificate.nameOf(realm, claimed.toString()));
        }
    }

    private static X509Certificate certificate(Channel channel) throws BadFrameException {
        try {
            Certificate[] shown = channel.pipeline()
                    .get(SslHandler.class)
                    .engine()
                    .getSession()
                    .getPeerCertificates();
            return (X509Certificate) shown[0];
        } catch (SSLPeerUnverifiedException none) {
            throw new BadFrameException(RejectionCounter.Reason.WRONG_CERTIFICATE, "it presented no certificate", none);
        }
    }
}
