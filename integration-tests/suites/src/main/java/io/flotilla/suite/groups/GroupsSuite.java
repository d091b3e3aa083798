package io.flotilla.suite.groups;

import io.flotilla.chaos.port.ClientKind;
import io.flotilla.runner.Listing;
import io.flotilla.runner.Suite;
import io.flotilla.runner.Verdict;
import io.flotilla.suite.scenario.ScenarioResult;
import io.flotilla.suite.scenario.ScenarioRunner;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "groups",
        description = "Restarts all members of a consumer group or all brokers one by one, or kills members,"
                + " brokers and the group coordinator. Checks what the members processed and committed.")
@Listing(duration = "8 min", needs = "2 cores, 6 GiB")
public class GroupsSuite extends Suite {
    private static final List<Disturbance> RUNS = List.of(Disturbance.RESTARTS, Disturbance.KILLS);
    private static final List<Disturbance> RUNS_OF_KAFKA =
            List.of(Disturbance.RESTARTS, Disturbance.BROKER_RESTARTS, Disturbance.COORDINATOR_KILLS);

    /**
     * A killed member's partitions stay unassigned until its session times out, and possibly until a new coordinator
     * has taken over.
     */
    private static final Duration GAP_AFTER_KILLS_MAX = Duration.ofSeconds(60);

    @Option(
            names = "--client",
            paramLabel = "CLIENT",
            description = "Client library of the members: ${COMPLETION-CANDIDATES}; default ${DEFAULT-VALUE}.")
    private ClientKind client;

    @Option(
            names = "--runs",
            paramLabel = "RUN,…",
            split = ",",
            description = "Runs to perform, each on a new cluster: ${COMPLETION-CANDIDATES}. The default is"
                    + " restarts and kills, or all but kills with Kafka's clients.")
    private List<Disturbance> runs = new ArrayList<>();

    @Option(
            names = "--gap-max",
            paramLabel = "SECONDS",
            description = "Longest time that a partition may be without an owner in runs that kill no member;"
                    + " default ${DEFAULT-VALUE}.")
    private int gapMaxSeconds = 5;

    @Option(
            names = "--members",
            paramLabel = "N",
            description = "Number of members in the group; default ${DEFAULT-VALUE}.")
    private int members = 50;

    @Option(
            names = "--partitions",
            paramLabel = "N",
            description = "Number of partitions in the topic; default ${DEFAULT-VALUE}.")
    private int partitions = 200;

    @Option(names = "--rate", paramLabel = "N", description = "Records written per second; default ${DEFAULT-VALUE}.")
    private int rate = 100;

    @Option(
            names = "--kills",
            paramLabel = "SECONDS",
            description = "Length of the run 'kills', or 0 to skip it; default ${DEFAULT-VALUE}.")
    private int killSeconds = 120;

    @Option(
            names = "--seed",
            paramLabel = "S",
            description = "Seed that determines what is killed when; random by default.")
    private long seed = randomSeed();

    @Mixin
    private ScenarioRunner runner;

    GroupsSuite() {
        this(ClientKind.FLOTILLA);
    }

    private GroupsSuite(ClientKind client) {
        this.client = client;
    }

    @Override
    protected String name() {
        return client == ClientKind.KAFKA ? "kafka-groups" : "groups";
    }

    @Override
    protected Verdict run() throws IOException {
        boolean kafka = client == ClientKind.KAFKA;
        boolean passed = true;
        for (Disturbance disturbance : runs.isEmpty() ? (kafka ? RUNS_OF_KAFKA : RUNS) : runs) {
            if (disturbance != Disturbance.KILLS || killSeconds > 0) {
                passed &= run(disturbance);
            }
        }
        return Verdict.of(passed, "seed=" + seed);
    }

    private boolean run(Disturbance disturbance) throws IOException {
        GroupsSettings settings = new GroupsSettings(
                client,
                members,
                partitions,
                rate,
                Duration.ofSeconds(killSeconds),
                disturbance == Disturbance.KILLS ? GAP_AFTER_KILLS_MAX : Duration.ofSeconds(gapMaxSeconds),
                seed);
        var run = new GroupsScenario(settings, disturbance);
        ScenarioResult result = runner.run("groups-" + disturbance, seed, run);
        System.out.println("RESULT " + disturbance + (result.passed() ? " PASS" : " FAIL")
                + " records=" + result.sends().acknowledged() + " failed="
                + result.sends().unacknowledged()
                + " " + run.figures() + " complaints="
                + result.problems().size()
                + result.cause().lines().findFirst().orElse(""));
        return result.passed();
    }

    @Command(name = "kafka-groups", description = "Runs the suite groups with Kafka's consumers.")
    @Listing(duration = "8 min", needs = "2 cores, 6 GiB")
    public static final class WithKafkaClients extends GroupsSuite {
        WithKafkaClients() {
            super(ClientKind.KAFKA);
        }
    }
}
