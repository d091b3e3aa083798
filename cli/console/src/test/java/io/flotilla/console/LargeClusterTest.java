package io.flotilla.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.flotilla.client.ClientSettings;
import io.flotilla.console.monitor.Monitor;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The work and the responses do not grow with 10,000 partitions and 1,000 groups. */
class LargeClusterTest {
    @Test
    void shouldAskEachBrokerOnceAndDescribeOnlyAFewOfTheStuckGroups() {
        LargeCluster cluster = new LargeCluster(100, 100, 1_000);

        try (Monitor monitor = new Monitor(cluster.client(), Clock.systemUTC(), Duration.ofMinutes(1))) {
            monitor.sample();
            monitor.sample();

            assertThat(monitor.snapshot().findings()).hasSize(1_000);
        }
        assertThat(cluster.calls())
                .containsAllEntriesOf(Map.of(
                        "describeCluster",
                        2,
                        "brokerReport",
                        6,
                        "listLagReports",
                        2,
                        "list",
                        2,
                        "status",
                        2,
                        "describeTopics",
                        1,
                        "describe",
                        20));
    }

    @ParameterizedTest
    @CsvSource({"10000, 1", "1, 10000"})
    void shouldKeepEveryListSmall(int topics, int partitionsEach) throws IOException {
        try (Console console = Console.start(
                ConsoleSettings.local(0, Duration.ofMinutes(1), Optional.empty()),
                ClientSettings.of("broker:1"),
                any -> new LargeCluster(topics, partitionsEach, 1_000)
                        .mirrorAll()
                        .client())) {
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> RawHttp.get(console, "/api/overview").body().contains("\"partitions\":10000"));

            for (String list : List.of(
                    "overview",
                    "brokers",
                    "broker?id=1",
                    "topics",
                    "topic?name=topic-0",
                    "partitions?topic=topic-0",
                    "mirrors",
                    "groups")) {
                RawHttp response = RawHttp.get(console, "/api/" + list);
                assertThat(response.status()).as(response.body()).isEqualTo(200);
                assertThat(response.body().length()).as(list).isLessThan(100_000);
            }
            assertThat(RawHttp.get(console, "/api/partitions?topic=topic-0").body())
                    .contains("\"highWatermark\":\"9223372036854775807\"");
            assertThat(RawHttp.get(console, "/api/mirrors").body())
                    .contains("\"problem 99\"],\"problemCount\":1000", "\"total\":" + topics);
            assertThat(firstGroup(console, "")).isEqualTo("group-999");
            assertThat(firstGroup(console, "sort=lag&page=99")).isEqualTo("group-900");
            assertThat(firstGroup(console, "filter=UP-12&sort=-name")).isEqualTo("group-129");
        }
    }

    private static String firstGroup(Console console, String query) throws IOException {
        JsonObject response = JsonParser.parseString(
                        RawHttp.get(console, "/api/groups?" + query).body())
                .getAsJsonObject();
        return response.getAsJsonObject("groups")
                .getAsJsonArray("rows")
                .get(0)
                .getAsJsonObject()
                .getAsJsonObject("group")
                .get("name")
                .getAsString();
    }
}
