package io.flotilla.raftlog.tls;

import io.flotilla.raftlog.tls.TlsFiles.Part;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslProvider;
import java.security.PublicKey;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.util.Locale;
import java.util.Set;

/** The implementations of TLS. Hosts with different ones can talk to each other. */
public enum TlsProvider {
    JDK(SslProvider.JDK),

    /** Faster, but it can neither use nor verify keys of Ed25519 and P-521, so it is not the default. */
    BORINGSSL(SslProvider.OPENSSL);

    private static final Set<Integer> BORINGSSL_CURVE_BITS = Set.of(256, 384);

    private final SslProvider inNetty;

    TlsProvider(SslProvider inNetty) {
        this.inNetty = inNetty;
    }

    /** @throws IllegalArgumentException if there is no such provider, or it cannot be loaded */
    public static TlsProvider named(String name) {
        return switch (name.toLowerCase(Locale.ROOT)) {
            case "jdk" -> JDK;
            case "auto" -> OpenSsl.isAvailable() ? BORINGSSL : JDK;
            case "boringssl" -> {
                if (!OpenSsl.isAvailable()) {
                    throw new IllegalArgumentException(
                            "its native library cannot be loaded (" + OpenSsl.unavailabilityCause()
                                    + "); use Linux on x86-64 or ARM64 with netty-tcnative on the class path, or choose jdk");
                }
                yield BORINGSSL;
            }
            default -> throw new IllegalArgumentException("there is no such provider; write jdk, boringssl or auto");
        };
    }

    public SslProvider inNetty() {
        return inNetty;
    }

    void requireSupported(PublicKey key) throws UnusableTlsFile {
        boolean common = key instanceof RSAPublicKey
                || (key instanceof ECPublicKey ec
                        && BORINGSSL_CURVE_BITS.contains(
                                ec.getParams().getCurve().getField().getFieldSize()));
        if (this == BORINGSSL && !common) {
            throw new UnusableTlsFile(
                    Part.CERTIFICATE,
                    "tls.provider=boringssl cannot use its " + key.getAlgorithm()
                            + " key; use RSA, P-256 or P-384, or set tls.provider=jdk",
                    null);
        }
    }
}
