package io.flotilla.archive.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StoreUrlTest {
    @ParameterizedTest
    @CsvSource({
        "s3://backups, s3://backups",
        "S3://backups/a/b/, s3://backups/a/b",
        "' s3a://backups//a ', s3://backups/a",
        "file:/mnt/my backup/, file:/mnt/my backup",
        "file:///mnt/a/../b, file:/mnt/b",
        "/mnt/100%, file:/mnt/100%"
    })
    void shouldAcceptTheUsualSpellings(String text, String normal) {
        assertThat(StoreUrl.parse(text)).hasToString(normal).isEqualTo(StoreUrl.parse(normal));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "s3://key:secret@bucket",
                "s3://key:sec/secret@bucket",
                "s3://bucket/a?key=secret",
                "https://secret/b",
                "file://secret/a",
                "secret",
                "s3://"
            })
    void shouldRefuseOtherTextsWithoutRepeatingThem(String text) {
        assertThatThrownBy(() -> StoreUrl.parse(text))
                .hasMessageContaining("s3://bucket/prefix")
                .hasMessageNotContaining("secret");
    }
}
