package io.flotilla.cli.topic;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import io.flotilla.cli.CommandRun;
import io.flotilla.cli.MemoryCluster;
import java.util.List;
import org.junit.jupiter.api.Test;

class TopicCommandsTest {
    private final MemoryCluster cluster = new MemoryCluster();

    @Test
    void shouldShowTheTopicItCreated() {
        var run = CommandRun.of(cluster, "topic", "create", "orders", "-p", "2", "-c", "segment.bytes=65536");

        assertThat(run.exitCode()).isZero();
        assertThat(run.out()).isEqualTo("""
                NAME    PARTITIONS  REPLICATION  ID
                orders           2            1  0123456789abcdef0123456789abcdef

                SETTING        VALUE      FROM
                retention.ms   604800000  default
                segment.bytes  65536      topic

                PARTITION  LEADER  EPOCH  REPLICAS  LOG-START  HIGH-WATERMARK  IN-SYNC
                        0  1           7  1         0          -               ?
                        1  -           7  1         0          -               ?
                """);
    }

    @Test
    void shouldSayThatATopicIsAReadOnlyMirror() {
        String source = "ab".repeat(16);
        CommandRun.of(cluster, "topic", "create", "orders", "-c", "mirror.source.topic.id=" + source);

        assertThat(CommandRun.of(cluster, "topic", "show", "orders").out()).startsWith("""
                NAME    PARTITIONS  REPLICATION  ID
                orders           1            1  0123456789abcdef0123456789abcdef

                This topic is a read-only mirror of a topic in another cluster. Its lag is 2s.
                It cannot be written or trimmed, and its retention settings do not apply, until `flotilla mirror promote`.

                SETTING""");
        assertThat(CommandRun.of(cluster, "topic", "show", "orders", "-o", "jsonl")
                        .out())
                .contains("\"mirror\":{\"sourceTopicId\":\"" + source + "\",\"state\":\"following\"}");

        cluster.mirrors().promote(List.of("orders"));
        assertThat(CommandRun.of(cluster, "topic", "show", "orders").out()).doesNotContain("mirror");
    }

    @Test
    void shouldRefuseTheDryRunOfTrimmingAMirrorTopic() {
        CommandRun.of(cluster, "topic", "create", "orders", "-c", "mirror.source.topic.id=" + "ab".repeat(16));

        var run = CommandRun.of(cluster, "topic", "trim", "orders", "-p", "0", "--to", "end", "--dry-run");

        assertThat(run.exitCode()).isEqualTo(6);
        assertThat(run.err()).contains("is a read-only mirror", "flotilla mirror status");
    }

    @Test
    void shouldPrintNamesForScripts() {
        CommandRun.of(cluster, "topic", "create", "orders");
        CommandRun.of(cluster, "topic", "create", "audit");

        assertThat(CommandRun.of(cluster, "topic", "list", "-o", "name").out()).isEqualTo("audit\norders\n");
    }

    @Test
    void shouldPrintNullForALeaderNobodyIs() {
        CommandRun.of(cluster, "topic", "create", "orders", "-p", "2");

        var topic = JsonParser.parseString(CommandRun.of(cluster, "topic", "show", "orders", "-o", "json")
                        .out())
                .getAsJsonObject();

        assertThat(topic.get("kind").getAsString()).isEqualTo("Topic");
        var partitions = topic.getAsJsonArray("partitions");
        assertThat(partitions.get(0).getAsJsonObject().get("leader").getAsInt()).isOne();
        assertThat(partitions.get(1).getAsJsonObject().get("leader").isJsonNull())
                .isTrue();
    }

    @Test
    void shouldKeepAnExistingTopicOnlyWhenAsked() {
        CommandRun.of(cluster, "topic", "create", "orders");

        assertThat(CommandRun.of(cluster, "topic", "create", "orders").exitCode())
                .isEqualTo(6);
        assertThat(CommandRun.of(cluster, "topic", "create", "orders", "--if-not-exists")
                        .exitCode())
                .isZero();
    }

    @Test
    void shouldDeleteOnlyWithYes() {
        CommandRun.of(cluster, "topic", "create", "orders");

        var asked = CommandRun.of(cluster, "topic", "delete", "orders");
        assertThat(asked.exitCode()).isEqualTo(2);
        assertThat(asked.err()).contains("--yes");
        assertThat(CommandRun.of(cluster, "topic", "delete", "orders", "--yes").exitCode())
                .isZero();
        assertThat(cluster.listTopics()).isEmpty();
    }

    @Test
    void shouldListDeletedTopicsWithTheTimeLeftAndBringThemBack() {
        CommandRun.of(cluster, "topic", "create", "orders");
        CommandRun.of(cluster, "topic", "delete", "orders", "--yes");

        assertThat(CommandRun.of(cluster, "topic", "list", "--deleted").out()).isEqualTo("""
                NAME    PARTITIONS  DELETED                   TIME-LEFT  ID
                orders           1  2023-11-14T22:13:20.123Z  59m 12s    0123456789abcdef0123456789abcdef
                """);
        assertThat(CommandRun.of(cluster, "topic", "list", "--deleted", "-o", "json")
                        .out())
                .contains("\"purgeAt\": \"2023-11-14T23:13:20.123Z\"", "\"timeLeftMillis\": 3552000");

        assertThat(CommandRun.of(cluster, "topic", "undelete", "orders").exitCode())
                .isZero();
        assertThat(cluster.listTopics()).hasSize(1);
        assertThat(CommandRun.of(cluster, "topic", "undelete", "orders").exitCode())
                .isEqualTo(3);
    }

    @Test
    void shouldPurgeATopicThatWasDeletedBeforeByItsId() {
        CommandRun.of(cluster, "topic", "create", "orders");
        CommandRun.of(cluster, "topic", "delete", "orders", "--yes");
        String id = CommandRun.of(cluster, "topic", "list", "--deleted", "-o", "name")
                .out()
                .strip();

        assertThat(CommandRun.of(cluster, "topic", "delete", id, "--yes").exitCode())
                .isEqualTo(3);
        assertThat(CommandRun.of(cluster, "topic", "delete", id, "--now", "--yes", "-o", "name")
                        .out())
                .isEqualTo("orders\n");
        assertThat(cluster.listDeletedTopics()).isEmpty();
    }

    @Test
    void shouldSetAndUnsetSettings() {
        CommandRun.of(cluster, "topic", "create", "orders", "-c", "retention.ms=5");

        var run = CommandRun.of(
                cluster, "topic", "alter", "orders", "--set", "retention.bytes=7", "--unset", "retention.ms");

        assertThat(run.exitCode()).isZero();
        assertThat(run.out()).contains("retention.bytes  7          topic", "retention.ms     604800000  default");
        assertThat(CommandRun.of(cluster, "topic", "alter", "orders").exitCode())
                .isEqualTo(2);
    }

    @Test
    void shouldShowATopicThatWouldBeCreatedAndCreateNone() {
        var run = CommandRun.of(cluster, "topic", "create", "orders", "--partitions", "2", "--dry-run");

        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(run.out()).contains("orders           2");
        assertThat(cluster.listTopics()).isEmpty();
    }

    @Test
    void shouldShowWhichSettingsWouldChangeAndChangeNone() {
        CommandRun.of(cluster, "topic", "create", "orders");

        var run = CommandRun.of(cluster, "topic", "alter", "orders", "--set", "retention.ms=5", "--dry-run");

        assertThat(run.out()).isEqualTo("""
                TOPIC   SETTING       FROM       TO
                orders  retention.ms  604800000  5
                """);
        assertThat(cluster.describeTopic("orders").config()).isEmpty();
    }

    @Test
    void shouldAskAPersonOnlyIfAShorterRetentionMayDropRecords() {
        CommandRun.of(cluster, "topic", "create", "orders");

        var shorter = CommandRun.byPerson(cluster, "n\n", "topic", "alter", "orders", "--set", "retention.ms=5");
        assertThat(shorter.exitCode()).isOne();
        assertThat(shorter.err())
                .contains("Records beyond the new retention are deleted permanently. Change topic orders? [y/N] ");
        assertThat(cluster.describeTopic("orders").config()).isEmpty();

        for (String harmless : new String[] {"retention.ms=-1", "max.message.bytes=2000"}) {
            assertThat(CommandRun.byPerson(cluster, "", "topic", "alter", "orders", "--set", harmless)
                            .exitCode())
                    .isZero();
        }
    }

    @Test
    void shouldAskAPersonWithoutAPlanWhereBrokersAreOlder() {
        CommandRun.of(cluster, "topic", "create", "orders");
        cluster.becomeOlder();
        String[] shorter = {"topic", "alter", "orders", "--set", "retention.ms=5"};

        var refused = CommandRun.byPerson(cluster, "n\n", shorter);
        assertThat(refused.exitCode()).isOne();
        assertThat(refused.err()).contains("Change topic orders? [y/N] ", "nothing was changed");
        assertThat(cluster.describeTopic("orders").config()).isEmpty();

        assertThat(CommandRun.byPerson(cluster, "y\n", shorter).exitCode()).isZero();
        assertThat(cluster.describeTopic("orders").config()).containsEntry("retention.ms", "5");
    }

    @Test
    void shouldAlterWhatDropsNothingWhereBrokersAreOlder() {
        CommandRun.of(cluster, "topic", "create", "orders");
        cluster.becomeOlder();
        String[] harmless = {"topic", "alter", "orders", "--set", "max.message.bytes=2000"};

        assertThat(CommandRun.byPerson(cluster, "", harmless).exitCode()).isZero();
        assertThat(CommandRun.of(cluster, "topic", "alter", "orders", "--unset", "max.message.bytes", "--dry-run")
                        .exitCode())
                .isOne();
        assertThat(cluster.describeTopic("orders").config()).containsEntry("max.message.bytes", "2000");
    }

    @Test
    void shouldAddPartitions() {
        CommandRun.of(cluster, "topic", "create", "orders", "-p", "2");

        assertThat(CommandRun.of(cluster, "topic", "add-partitions", "orders", "--partitions", "3", "--dry-run")
                        .out())
                .contains("orders           3");
        assertThat(cluster.describeTopic("orders").partitionCount()).isEqualTo(2);
        assertThat(CommandRun.of(cluster, "topic", "add-partitions", "orders", "--partitions", "3")
                        .exitCode())
                .isZero();
        assertThat(cluster.describeTopic("orders").partitionCount()).isEqualTo(3);
        assertThat(CommandRun.of(cluster, "topic", "add-partitions", "orders", "-p", "1")
                        .exitCode())
                .isEqualTo(2);
        assertThat(CommandRun.of(cluster, "topic", "add-partitions", "orders").exitCode())
                .isEqualTo(2);
    }

    @Test
    void shouldTrimToAnOffsetOrToTheEnd() {
        CommandRun.of(cluster, "topic", "create", "orders");
        for (int i = 0; i < 5; i++) {
            cluster.append("orders", 0, new byte[1]);
        }

        assertThat(CommandRun.of(cluster, "topic", "trim", "orders", "--partition", "0", "--to", "3")
                        .out())
                .isEqualTo("""
                        TOPIC   PARTITION  LOG-START
                        orders          0          3
                        """);
        assertThat(CommandRun.of(cluster, "topic", "trim", "orders", "-p", "0", "--to", "end", "-o", "json")
                        .out())
                .contains("\"kind\": \"TrimmedPartition\"", "\"logStartOffset\": 5");
        var beyond = CommandRun.of(cluster, "topic", "trim", "orders", "-p", "0", "--to", "6");
        assertThat(beyond.exitCode()).isEqualTo(3);
        assertThat(beyond.err()).contains("offset 6 is outside [0, 5]");
        assertThat(CommandRun.of(cluster, "topic", "trim", "orders", "--to", "1")
                        .exitCode())
                .isEqualTo(2);
        assertThat(CommandRun.of(cluster, "topic", "trim", "orders", "-p", "0", "--to", "-1")
                        .exitCode())
                .isEqualTo(2);
    }

    @Test
    void shouldExplainFailuresInThreeLines() {
        var run = CommandRun.of(cluster, "topic", "show", "orders");

        assertThat(run.exitCode()).isEqualTo(3);
        assertThat(run.out()).isEmpty();
        assertThat(run.err()).isEqualTo("""
                error: cannot show topic orders
                  why: there is no topic orders (UNKNOWN_TOPIC)
                  try: `flotilla topic list` shows the topics, with --deleted those that `flotilla topic undelete` restores, `flotilla topic create NAME` creates one
                """);
    }
}
