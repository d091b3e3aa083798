package io.flotilla.raftlog.tls;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the broker identity from a certificate. A broker's certificate has a subjectAltName of type URI, which is
 * compared byte for byte: {@code flotilla:broker/<node id>}, or {@code flotilla://<realm>/broker/<peer id>}, which
 * binds it to one data directory. It may have other names too. Host names and the subject are ignored.
 */
public final class PeerCertificate {
    /** The type of a URI among alternative names: RFC 5280, section 4.2.1.6. */
    private static final int URI_NAME = 6;

    private static final Pattern OF_BROKER = Pattern.compile("flotilla:(?:broker/(\\d+)|//[^/]*/broker/(\\d+)-[^/]+)");

    private PeerCertificate() {}

    /** Returns the form of the name that is known before a broker's first start. */
    public static String nameOfNode(String nodeId) {
        return "flotilla:broker/" + nodeId;
    }

    /** Returns whether the certificate has either name of this peer. */
    public static boolean identifies(X509Certificate certificate, String realm, String peerId) {
        List<String> names = namesIn(certificate);
        return names.contains(nameOf(realm, peerId)) || names.contains(nameOfNode(nodeOf(peerId)));
    }

    /** A peer id begins with the id of its node. */
    static String nodeOf(String peerId) {
        int dash = peerId.indexOf('-');
        return dash < 0 ? peerId : peerId.substring(0, dash);
    }

    /** Returns the node ids that the certificate names in either form; none if it is not a broker's. */
    public static List<String> nodesIn(X509Certificate certificate) {
        return namesIn(certificate).stream()
                .map(OF_BROKER::matcher)
                .filter(Matcher::matches)
                .map(name -> name.group(1) == null ? name.group(2) : name.group(1))
                .toList();
    }

    public static String nameOf(String realm, String peerId) {
        return "flotilla://" + realm + "/broker/" + peerId;
    }

    /** Returns the subjectAltNames of type URI; none if they cannot be parsed. */
    public static List<String> namesIn(X509Certificate certificate) {
        Collection<List<?>> names;
        try {
            names = certificate.getSubjectAlternativeNames();
        } catch (CertificateParsingException unreadable) {
            return List.of();
        }
        return names == null
                ? List.of()
                : names.stream()
                        .filter(name -> name.get(0).equals(URI_NAME))
                        .map(name -> String.valueOf(name.get(1)))
                        .toList();
    }
}
