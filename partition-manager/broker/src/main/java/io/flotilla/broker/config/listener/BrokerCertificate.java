package io.flotilla.broker.config.listener;

import io.flotilla.broker.config.listener.SecuritySettings.Certificates;
import io.flotilla.raftlog.tls.PeerCertificate;
import io.flotilla.raftlog.tls.TlsFiles.Part;
import io.flotilla.raftlog.tls.TlsIdentity;
import io.flotilla.raftlog.tls.UnusableTlsFile;
import io.netty.util.NetUtil;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;

/** Loads this broker's certificate and verifies that it names this broker and its advertised hosts. */
public final class BrokerCertificate {
    /** The subject alternative name types dNSName and iPAddress (RFC 5280, section 4.2.1.6). */
    private static final List<Integer> HOST_TYPES = List.of(2, 7);

    private BrokerCertificate() {}

    /** @throws UnusableTlsFile if the files are invalid, or belong to another broker or host */
    public static TlsIdentity load(Certificates wanted) throws UnusableTlsFile {
        TlsIdentity identity = TlsIdentity.load(wanted.own());
        X509Certificate own = identity.chain().get(0);
        String node = Integer.toString(wanted.nodeId());
        String remedy = "give it its own files, or make them with `flotilla cert create " + node + "="
                + String.join(",", wanted.hosts()) + "`";
        if (!PeerCertificate.nodesIn(own).contains(node)) {
            throw new UnusableTlsFile(
                    Part.CERTIFICATE,
                    "it names " + PeerCertificate.namesIn(own) + ", and this broker is "
                            + PeerCertificate.nameOfNode(node) + "; " + remedy,
                    null);
        }
        List<String> named = hostsIn(own);
        for (String host : wanted.hosts()) {
            if (named.stream().noneMatch(name -> covers(name, host))) {
                throw new UnusableTlsFile(
                        Part.CERTIFICATE,
                        "it is for the hosts " + named + ", and this broker is advertised as " + host + "; " + remedy,
                        null);
            }
        }
        return identity;
    }

    private static List<String> hostsIn(X509Certificate certificate) throws UnusableTlsFile {
        Collection<List<?>> names;
        try {
            names = certificate.getSubjectAlternativeNames();
        } catch (CertificateParsingException unreadable) {
            throw new UnusableTlsFile(Part.CERTIFICATE, "its names cannot be read; have it reissued", unreadable);
        }
        return names == null
                ? List.of()
                : names.stream()
                        .filter(name -> name.get(0) instanceof Integer type && HOST_TYPES.contains(type))
                        .map(name -> String.valueOf(name.get(1)))
                        .toList();
    }

    /** An asterisk stands for the whole first label of a name (RFC 9525, section 6.3). */
    static boolean covers(String name, String host) {
        byte[] address = NetUtil.createByteArrayFromIpAddressString(host);
        if (address != null) {
            return Arrays.equals(address, NetUtil.createByteArrayFromIpAddressString(name));
        }
        int dot = host.indexOf('.');
        return name.equalsIgnoreCase(host) || (dot > 0 && name.equalsIgnoreCase("*" + host.substring(dot)));
    }
}
