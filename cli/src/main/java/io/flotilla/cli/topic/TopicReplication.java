package io.flotilla.cli.topic;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.operation.OperationCommand;
import io.flotilla.client.Admin;
import io.flotilla.client.OperationDescription;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "replication",
        description = "Change the replication factor of a topic.",
        footerHeading = "%nExamples:%n",
        footer = {"  flotilla topic replication orders -r 3", "  flotilla topic replication orders -r 5 --wait 30m"})
final class TopicReplication extends OperationCommand {

    @Parameters(paramLabel = "TOPIC", description = "The topic.")
    private String topic;

    @Option(
            names = {"-r", "--replication-factor", "--factor"},
            paramLabel = "COUNT",
            required = true,
            converter = ReplicationFactorConverter.class,
            description =
                    "The number of replicas per partition: 1 to 15, and at most the number of brokers in service.")
    private int factor;

    TopicReplication(Terminal terminal, ClusterClient.Connector connector) {
        super(terminal, connector);
    }

    @Override
    public String task() {
        return "change the replication factor of topic " + topic + " to " + factor;
    }

    @Override
    protected OperationDescription start(Admin admin) {
        return admin.changeReplicationFactor(topic, factor);
    }
}
