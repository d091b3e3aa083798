/**
 * This package makes the certificates of {@code flotilla cert create}. A {@link io.flotilla.cli.certificate.CertificateFolder}
 * keeps an authority and what it has signed for each {@link io.flotilla.cli.certificate.Holder}; the JDK's keytool signs.
 */
@NullMarked
package io.flotilla.cli.certificate;

import org.jspecify.annotations.NullMarked;
