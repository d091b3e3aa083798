package io.flotilla.cli.partition;

import io.flotilla.cli.Terminal;
import io.flotilla.cli.argument.PartitionNumberConverter;
import io.flotilla.cli.connection.ClusterClient;
import io.flotilla.cli.operation.OperationCommand;
import io.flotilla.cli.operation.OperationViews;
import io.flotilla.client.Admin;
import io.flotilla.client.OperationDescription;
import io.flotilla.client.TopicPartition;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "move",
        description = "Reassign a partition's replicas to other brokers. The partition stays readable and writable"
                + " during the move.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  flotilla partition move orders 0 --to 1,2,4",
            "  flotilla partition move orders 0 --to 4,2,1 --wait 10m"
        })
final class PartitionMove extends OperationCommand {

    @Parameters(index = "0", paramLabel = "TOPIC", description = "The topic.")
    private String topic;

    @Parameters(
            index = "1",
            paramLabel = "PARTITION",
            converter = PartitionNumberConverter.class,
            description = "The partition number, starting at 0.")
    private int partition;

    @Option(
            names = "--to",
            paramLabel = "ID",
            split = "\\s*,\\s*",
            splitSynopsisLabel = ",",
            required = true,
            description = "The complete list of brokers that will hold a replica, with the preferred leader first.")
    private List<Integer> to;

    PartitionMove(Terminal terminal, ClusterClient.Connector connector) {
        super(terminal, connector);
    }

    @Override
    public String task() {
        return "move partition " + partition + " of topic " + topic + " to " + OperationViews.ids(to);
    }

    @Override
    protected void checkArguments() {
        Set<Integer> brokers = new HashSet<>();
        for (int broker : to) {
            if (!brokers.add(broker)) {
                throw usageError(
                        "--to names broker " + broker + " twice; two replicas of a partition are never on one broker");
            }
        }
    }

    @Override
    protected OperationDescription start(Admin admin) {
        return admin.movePartition(new TopicPartition(topic, partition), to);
    }
}
