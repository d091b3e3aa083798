package io.flotilla.metadata.access;

import static io.flotilla.metadata.access.ScramMechanism.SHA_256;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.protocol.error.Refused;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ScramKeysTest {
    private static final byte[] SALT = Base64.getDecoder().decode("W22ZaJ0SNY7soEsUEjb6gQ==");
    private static final int FEW_ITERATIONS = 7;

    /** SASLprep would change the ligature, the soft hyphen and the wide blank; Kafka leaves them. */
    @ParameterizedTest
    @EnumSource
    void shouldDeriveTheKeysThatKafkaDerives(ScramMechanism mechanism) throws GeneralSecurityException {
        var ofKafka = org.apache.kafka.common.security.scram.internals.ScramMechanism.forMechanismName(
                mechanism.mechanismName());
        ScramFormatter kafka = new ScramFormatter(ofKafka);
        for (String password : List.of("x", "pässwörd 密码 😀", "ﬁ\u00ad\u3000", "half \ud83d", "long".repeat(256))) {
            byte[] salted = kafka.saltedPassword(password, SALT, FEW_ITERATIONS);
            ScramCredential expected = kafka.generateCredential(SALT, salted, FEW_ITERATIONS);

            ScramKeys keys = ScramKeys.ofPassword(mechanism, password, SALT, FEW_ITERATIONS);

            assertThat(keys.storedKey()).as(password).isEqualTo(expected.storedKey());
            assertThat(keys.serverKey()).as(password).isEqualTo(expected.serverKey());
            assertThat(ScramKeys.ofSalted(mechanism, salted, SALT, FEW_ITERATIONS))
                    .isEqualTo(keys);
        }
        assertThat(mechanism.code()).isEqualTo(ofKafka.type());
    }

    @Test
    void shouldFitTheExchangeOfRfc7677() throws GeneralSecurityException {
        String nonce = "rOprNGfwEbeRWgbNEkqO%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0";
        String exchange =
                "n=user,r=rOprNGfwEbeRWgbNEkqO,r=" + nonce + ",s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096,c=biws,r=" + nonce;
        byte[] proof = Base64.getDecoder().decode("dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=");

        ScramKeys keys = ScramKeys.ofPassword(SHA_256, "pencil", SALT, 4_096);

        byte[] clientKey = ScramFormatter.xor(proof, signature(keys.storedKey(), exchange));
        assertThat(MessageDigest.getInstance("SHA-256").digest(clientKey)).isEqualTo(keys.storedKey());
        assertThat(signature(keys.serverKey(), exchange))
                .asBase64Encoded()
                .isEqualTo("6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4=");
    }

    private static byte[] signature(byte[] key, String exchange) throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(key, "HmacSHA256"));
        return mac.doFinal(exchange.getBytes(UTF_8));
    }

    @ParameterizedTest
    @EnumSource
    void shouldProveItsOwnPasswordOnly(ScramMechanism mechanism) {
        ScramKeys keys = ScramKeys.ofPassword(mechanism, "pencil", SALT, FEW_ITERATIONS);

        assertThat(keys.matches(mechanism, "pencil")).isTrue();
        assertThat(keys.matches(mechanism, "Pencil")).isFalse();
        assertThat(keys.matches(mechanism, "")).isFalse();
    }

    @Test
    void shouldRefuseAnEmptySaltedPassword() {
        assertThatThrownBy(() -> ScramKeys.ofSalted(SHA_256, new byte[0], SALT, 4_096))
                .isInstanceOf(Refused.class)
                .hasMessageContaining("32 bytes");
    }

    @Test
    void shouldNotChangeWithTheArraysItTookAndGave() {
        byte[] salt = SALT.clone();
        ScramKeys keys = ScramKeys.ofPassword(SHA_256, "pencil", salt, FEW_ITERATIONS);

        List.of(salt, keys.salt(), keys.storedKey(), keys.serverKey()).forEach(bytes -> bytes[0]++);

        assertThat(keys).isEqualTo(ScramKeys.ofPassword(SHA_256, "pencil", SALT, FEW_ITERATIONS));
    }

    @Test
    void shouldPrintTheSameWhateverTheKeysAre() {
        Map<ScramMechanism, ScramKeys> one = Map.of(SHA_256, AccessFixtures.keys(SHA_256, 1));
        Map<ScramMechanism, ScramKeys> other = Map.of(SHA_256, AccessFixtures.keys(SHA_256, 2));

        assertThat(new User("ann", one)).hasToString("user ann");
        assertThat(new AccessChange.SetUser("ann", one, Set.of(), true))
                .hasToString(new AccessChange.SetUser("ann", other, Set.of(), true).toString());
    }
}
