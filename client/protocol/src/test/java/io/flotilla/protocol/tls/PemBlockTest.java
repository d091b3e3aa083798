package io.flotilla.protocol.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PemBlockTest {
    @ParameterizedTest
    @ValueSource(strings = {"RSA", "EC", "Ed25519"})
    void shouldMatchAPrivateKeyOnlyToItsOwnPublicKey(String algorithm) throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
        KeyPair pair = generator.generateKeyPair();
        PublicKey other = generator.generateKeyPair().getPublic();
        String text = "a title\r\n-----BEGIN PRIVATE KEY-----\r\n"
                + Base64.getMimeEncoder().encodeToString(pair.getPrivate().getEncoded())
                + "\r\n-----END PRIVATE KEY-----\r\n";

        List<PemBlock> blocks = PemBlock.find(text, PemBlock.CERTIFICATE, PemBlock.PRIVATE_KEY);

        assertThat(blocks).hasSize(1);
        assertThat(blocks.get(0).privateKeyOf(pair.getPublic())).contains(pair.getPrivate());
        assertThat(blocks.get(0).privateKeyOf(other)).isEmpty();
    }
}
