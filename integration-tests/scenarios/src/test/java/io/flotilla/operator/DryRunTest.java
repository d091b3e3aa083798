package io.flotilla.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import io.flotilla.broker.embedded.EmbeddedCluster;
import io.flotilla.broker.embedded.EmbeddedSettings;
import io.flotilla.secured.Shell;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A dry run refuses what the command refuses, predicts what it does, and changes nothing. */
@Tag("long")
final class DryRunTest {
    @Test
    void shouldPlanOperationsByTheRulesThatCarryThemOut(@TempDir Path directory) throws IOException {
        try (EmbeddedCluster cluster = EmbeddedCluster.start(new EmbeddedSettings(2, directory, 0))) {
            Operator operator = new Operator(cluster);
            operator.output("topic create pair -p 1 -r 2");

            assertThat(operator.run("broker decommission 2 --dry-run"))
                    .isEqualTo(operator.run("broker decommission 2 --yes"))
                    .extracting(Shell::exitCode)
                    .isEqualTo(6);

            operator.output("topic delete pair --now --yes");
            operator.output("broker drain 2");
            operator.output("topic create uneven -p 2 -r 1");
            operator.output("broker undrain 2");
            operator.awaitHealthy();

            assertThat(operator.output("cluster rebalance --dry-run -o jsonl"))
                    .hasLineCount(1)
                    .contains("\"partition\":0,\"replicas\":[1],\"target\":[2]");
            assertThat(operator.output("operation list -o name")).isEmpty();

            operator.output("cluster rebalance --wait 90s");

            assertThat(operator.output("topic show uneven -o jsonl"))
                    .containsPattern("\"replicas\":\\[2].*\"replicas\":\\[1]");
            assertThat(operator.output("cluster rebalance --dry-run -o name")).isEmpty();
            assertThat(operator.output("broker decommission 2 --dry-run -o json"))
                    .contains("BrokerList", "uneven");
            assertThat(operator.output("operation list -o name")).hasLineCount(1);
        }
    }

    @Test
    void shouldRefuseAUserWhoMayOnlyDescribe(@TempDir Path directory) throws IOException {
        Shell.output("cert create 1=127.0.0.1 --directory %s", directory.resolve("tls"));
        String tls = Files.readString(directory.resolve("tls/broker-1/tls.properties"));
        Properties written = new Properties();
        written.load(new StringReader(tls));
        Map<String, String> settings = new HashMap<>();
        written.forEach((key, value) -> settings.put(key.toString(), value.toString()));
        try (EmbeddedCluster cluster =
                EmbeddedCluster.start(new EmbeddedSettings(1, directory.resolve("data"), 0, settings))) {
            Path broker = Files.writeString(
                    directory.resolve("broker.properties"), "node.id=1\ncluster.seeds=1@" + cluster.bootstrap() + tls);
            Path viewer = directory.resolve("viewer.properties");
            Shell.output("user create viewer --broker %s --save-profile %s", broker, viewer);
            for (String line : List.of(
                    "topic create orders -p 1",
                    "topic create hidden -p 1",
                    "quota set --for-user viewer --connections 100",
                    "acl grant viewer --operation describe --topic orders",
                    "acl grant viewer --operation describe --cluster",
                    "acl grant viewer --operation describe-configs --cluster",
                    "cluster show --wait healthy")) {
                Shell.output(line + " --broker %s", broker);
            }

            assertSoftly(softly -> {
                for (String line : List.of(
                        "topic delete orders",
                        "topic trim orders -p 0 --to end",
                        "user delete viewer",
                        "quota delete --for-user viewer",
                        "acl revoke viewer --operation describe --cluster",
                        "broker decommission 1")) {
                    softly.assertThat(Shell.run(line + " --dry-run --profile %s", viewer))
                            .isEqualTo(Shell.run(line + " --yes --profile %s", viewer))
                            .extracting(Shell::exitCode)
                            .isEqualTo(5);
                }
                softly.assertThat(Shell.run("cluster show --wait healthy=3s --profile %s", viewer)
                                .err())
                        .contains("1 replicas cannot be checked");
            });
        }
    }
}
