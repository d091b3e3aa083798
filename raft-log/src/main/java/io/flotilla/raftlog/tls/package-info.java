/**
 * A broker's TLS material, for the Raft port and the client listeners. {@link io.flotilla.raftlog.tls.TlsFiles} has the
 * paths, {@link io.flotilla.raftlog.tls.TlsIdentity} is their validated content, and
 * {@link io.flotilla.raftlog.tls.PeerCertificate} reads the broker identity from a certificate.
 * {@link io.flotilla.raftlog.tls.PlaintextFallback} handles a peer that has no TLS yet; the other classes are
 * immutable. The listeners and transports run the handshakes.
 */
@NullMarked
package io.flotilla.raftlog.tls;

import org.jspecify.annotations.NullMarked;
