package io.flotilla.archive.format;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Base64;
import org.junit.jupiter.api.Test;

class ArchiveKeysTest {
    @Test
    void shouldRecognizeTheArchiveOfEveryCluster() {
        for (int first = 0; first < 256; first++) {
            byte[] id = new byte[16];
            Arrays.fill(id, (byte) first);
            String archive =
                    ArchiveKeys.idOf(Base64.getUrlEncoder().withoutPadding().encodeToString(id));

            assertThat(archive).matches(ArchiveKeys::isId).doesNotStartWith("-");
        }
    }
}
