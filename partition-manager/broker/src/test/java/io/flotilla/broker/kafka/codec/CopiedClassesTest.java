package io.flotilla.broker.kafka.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.thirdparty.kafka.common.protocol.ApiKeys;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The license of Kafka's classes asks for these files wherever they go. */
class CopiedClassesTest {
    private static final String SECURITY = "io/flotilla/thirdparty/kafka/common/security/";
    private static final Pattern SECURITY_CLASS = Pattern.compile(SECURITY + "[\\w/$]+");

    @ParameterizedTest
    @ValueSource(strings = {"LICENSE", "NOTICE", "io/flotilla/thirdparty/kafka/CHANGES.txt"})
    void shouldKeepTheLicenseBesideKafkasClasses(String file) throws IOException {
        URL where = ApiKeys.class.getProtectionDomain().getCodeSource().getLocation();

        try (URLClassLoader there = new URLClassLoader(new URL[] {where}, null)) {
            assertThat(there.getResource(file)).isNotNull();
        }
    }

    /** Few of Kafka's classes for security are copied, and one that is missing would show only on the way that needs it. */
    @ParameterizedTest
    @ValueSource(
            strings = {"scram/internals/ScramFormatter", "scram/internals/ScramMessages", "ssl/SslPrincipalMapper"})
    void shouldHaveAllClassesForSecurityThatAUsedOneNeeds(String used) throws IOException {
        List<String> needed = new ArrayList<>(List.of(SECURITY + used));
        for (int i = 0; i < needed.size(); i++) {
            try (InputStream file = ApiKeys.class.getResourceAsStream("/" + needed.get(i) + ".class")) {
                assertThat(file).as(needed.get(i)).isNotNull();
                SECURITY_CLASS
                        .matcher(new String(file.readAllBytes(), StandardCharsets.ISO_8859_1))
                        .results()
                        .map(MatchResult::group)
                        .filter(name -> !needed.contains(name))
                        .forEachOrdered(needed::add);
            }
        }

        assertThat(needed).hasSizeGreaterThan(1);
    }
}
