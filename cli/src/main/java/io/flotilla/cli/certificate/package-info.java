/**
 * {@code flotilla cert}: issues TLS certificates without contacting a cluster. A
 * {@link io.flotilla.cli.certificate.CertificateDirectory} holds a CA and the files issued to each
 * {@link io.flotilla.cli.certificate.CertificateSubject}. The JDK's keytool does the signing.
 */
@NullMarked
package io.flotilla.cli.certificate;

import org.jspecify.annotations.NullMarked;
