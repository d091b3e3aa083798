package io.flotilla.cli.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cli.CommandRun;
import io.flotilla.cli.MemoryCluster;
import io.flotilla.client.NewTopic;
import io.flotilla.client.TopicPartition;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that options and exit codes are consistent across commands, and that typos get suggestions. */
class ConsistentUsageTest {
    private final MemoryCluster cluster = new MemoryCluster();

    @BeforeEach
    void createTopicAndGroup() {
        cluster.createTopic(NewTopic.of("invoices", 1, 1));
        cluster.deleteTopic("invoices");
        cluster.createTopic(NewTopic.of("orders", 2, 1));
        cluster.groups().reset("billing", Map.of(new TopicPartition("orders", 0), 0L));
    }

    private CommandRun run(String line) {
        return CommandRun.of(cluster, line.split(" "));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "topic create new --partitions 3 --replication-factor 1 --set retention.ms=5",
                "topic create new -p 3 -r 1 -c retention.ms=5",
                "topic create new -p 3 --config retention.ms=5 --set retention.bytes=7"
            })
    void shouldCreateATopicByEachSpelling(String line) {
        assertThat(run(line).exitCode()).isZero();
        assertThat(cluster.describeTopic("new").partitionCount()).isEqualTo(3);
        assertThat(cluster.describeTopic("new").config()).containsEntry("retention.ms", "5");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "topic alter orders --set retention.ms=5",
                "topic alter orders -c retention.ms=5",
                "topic alter orders --config retention.ms=5",
                "topic replication orders -r 1",
                "topic replication orders --replication-factor 1",
                "topic replication orders --factor 1",
                "topic add-partitions orders -p 2",
                "topic add-partitions orders --partitions 2"
            })
    void shouldChangeATopicByEachSpelling(String line) {
        assertThat(run(line).exitCode()).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "topic show ordres, did you mean orders?",
        "consume order --until end, did you mean orders?",
        "group seek billing --topic Orders --to end --yes, did you mean orders?",
        "group show biling, did you mean billing?",
        "consume orders --form end, did you mean --from?",
        "consume orders --unitl=end, did you mean --until?",
        "consume orders --from-beginning, did you mean --from earliest?",
        "topic list --bootstrap-server localhost:9092, did you mean --bootstrap?",
        "topic describe orders, did you mean show?",
        "topcis list, did you mean topic?",
        "list topics, did you mean topic list?",
        "topic undelete invioces, did you mean invoices?",
        "topic show orders now, needs quotes"
    })
    void shouldSuggestWhatWasMeant(String line, String suggestion) {
        var run = run(line);

        assertThat(run.exitCode()).isNotZero();
        assertThat(run.err()).contains(suggestion).hasLineCount(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"topic show invoices", "group show shipping", "topic list --zzz"})
    void shouldSuggestNothingWhereNothingIsNear(String line) {
        assertThat(run(line).err()).doesNotContain("did you mean");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "produce orders -p",
                "consume orders --until end -p",
                "topic trim orders --to 0 -p",
                "group seek billing --topic orders --to end --dry-run -p",
                "partition move orders --to 1",
                "partition recover orders --from 1"
            })
    void shouldRefuseANegativePartitionAsWrongUsage(String line) {
        boolean positional = line.startsWith("partition");
        var run = run(positional ? line.replace("orders", "orders -1") : line + " -1");

        assertThat(run.exitCode()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"show 9", "drain 9", "undrain 9", "decommission 9"})
    void shouldMissABrokerWithTheSameExitCode(String verb) {
        assertThat(run("broker " + verb).exitCode()).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-p 0", "--partitions -1", "-r 0", "-r -1", "-r 99"})
    void shouldRefuseATopicOfNothing(String option) {
        assertThat(run("topic create new " + option).exitCode()).isEqualTo(2);
    }
}
