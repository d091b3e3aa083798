package io.flotilla.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cli.CommandRun;
import io.flotilla.cli.MemoryCluster;
import io.flotilla.client.NewTopic;
import io.flotilla.client.TopicPartition;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that all destructive commands confirm in the same way. */
class ConfirmationTest {
    private static final String TRIM = "topic trim orders -p 0 --to end";
    private static final String DECOMMISSION = "broker decommission 1";

    private final MemoryCluster cluster = new MemoryCluster();

    @BeforeEach
    void fill() {
        cluster.createTopic(NewTopic.of("orders", 1, 1));
        for (int record = 0; record < 5; record++) {
            cluster.append("orders", 0, new byte[1]);
        }
        cluster.groups().reset("billing", Map.of(new TopicPartition("orders", 0), 4L));
    }

    static Stream<String> commands() {
        return Stream.of(
                "topic delete orders",
                "topic delete orders --now",
                "group delete billing",
                "group seek billing --to end",
                TRIM,
                DECOMMISSION);
    }

    private String state() {
        return cluster.listTopics()
                + " "
                + cluster.groups().committed("billing")
                + " "
                + cluster.trimmed()
                + " "
                + cluster.operations();
    }

    @ParameterizedTest
    @MethodSource("commands")
    void shouldOnlyShowWhatWouldGoInADryRun(String command) {
        String before = state();

        var run = CommandRun.of(cluster, (command + " --dry-run").split(" "));

        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(run.out().lines()).hasSize(2);
        assertThat(state()).isEqualTo(before);
    }

    @ParameterizedTest
    @MethodSource("commands")
    void shouldAskAPersonAndTakeNothingButAYesForOne(String command) {
        String before = state();

        for (String answer : new String[] {"", "\n", "n\n", "yeah\n"}) {
            var refused = CommandRun.byPerson(cluster, answer, command.split(" "));
            assertThat(refused.exitCode()).isOne();
            assertThat(refused.err()).contains("? [y/N] ", "nothing was changed");
            assertThat(state()).isEqualTo(before);
        }

        assertThat(CommandRun.byPerson(cluster, "Y\n", command.split(" ")).exitCode())
                .isZero();
        assertThat(state()).isNotEqualTo(before);
    }

    @ParameterizedTest
    @MethodSource("commands")
    void shouldAskNobodyWhoSaysYes(String command) {
        var run = CommandRun.byPerson(cluster, "", (command + " --yes").split(" "));

        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(run.err()).doesNotContain("[y/N]");
    }

    @ParameterizedTest
    @ValueSource(strings = {TRIM, DECOMMISSION})
    void shouldLetScriptsGoOnThatNeverSaidYes(String command) {
        String before = state();

        assertThat(CommandRun.of(cluster, command.split(" ")).exitCode()).isZero();
        assertThat(state()).isNotEqualTo(before);
    }

    @Test
    void shouldTellWhichRecordsWouldGo() {
        assertThat(CommandRun.of(cluster, "topic", "trim", "orders", "-p", "0", "--to", "3", "--dry-run")
                        .out())
                .isEqualTo("""
                        TOPIC   PARTITION  FROM  TO  RECORDS
                        orders          0     0   3        3
                        """);
        assertThat(CommandRun.of(cluster, "topic", "delete", "orders", "--dry-run")
                        .out())
                .isEqualTo("""
                        NAME    PARTITIONS  RECORDS  WAY-BACK  ID
                        orders           1        5  undelete  0123456789abcdef0123456789abcdef
                        """);
    }

    @Test
    void shouldNotWaitForALeaderToTellWhatWouldGo() {
        cluster.createTopic(NewTopic.of("broken", 2, 1)); // its second partition has no leader

        assertThat(CommandRun.of(cluster, "topic", "delete", "broken", "--dry-run")
                        .out())
                .contains("broken           2        -  undelete");
    }

    /** Its consent is stronger: the partition's name once more. */
    @Test
    void shouldTellWhatARecoveryWouldLose() {
        String before = state();

        assertThat(CommandRun.of(cluster, "partition", "recover", "orders", "0", "--from", "1", "--dry-run")
                        .exitCode())
                .isZero();
        assertThat(state()).isEqualTo(before);
        assertThat(CommandRun.of(
                                cluster,
                                "partition",
                                "recover",
                                "orders",
                                "0",
                                "--from",
                                "1",
                                "--dry-run",
                                "--accept-loss",
                                "orders-0")
                        .exitCode())
                .isEqualTo(2);
    }

    @Test
    void shouldRefuseInADryRunWhatWouldBeRefused() {
        cluster.groups().join("billing", new TopicPartition("orders", 0));

        assertThat(CommandRun.of(cluster, "group", "delete", "billing", "--dry-run")
                        .exitCode())
                .isEqualTo(6);
        assertThat(CommandRun.of(cluster, "group", "delete", "nobody", "--dry-run")
                        .exitCode())
                .isEqualTo(3);
        assertThat(CommandRun.of(cluster, "topic", "trim", "orders", "-p", "0", "--to", "6", "--dry-run")
                        .exitCode())
                .isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {TRIM, DECOMMISSION})
    void shouldSayWhatAnOlderBrokerCannotCheckInADryRun(String command) {
        cluster.becomeOlder();
        String before = state();

        var run = CommandRun.of(cluster, (command + " --dry-run").split(" "));

        assertThat(run.exitCode()).isZero();
        assertThat(run.err()).contains("cannot check", "may be refused");
        assertThat(state()).isEqualTo(before);
    }
}
