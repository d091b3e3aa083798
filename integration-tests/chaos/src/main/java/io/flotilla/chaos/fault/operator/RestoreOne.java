package io.flotilla.chaos.fault.operator;

import io.flotilla.chaos.fault.FaultContext;
import java.io.IOException;
import java.util.List;

/** N33: a broker is restored from a snapshot that lacks records which it has acknowledged. */
public record RestoreOne(FaultContext context) implements OperatorAction {
    private static final int RECORDS = 100;

    @Override
    public String perform(List<Integer> brokers, ScratchTopic topic) throws IOException {
        context.requireMinority(brokers, false);
        String bootstrap = context.cluster().bootstrap();
        try (var snapshots = new Snapshots(context)) {
            for (int id : brokers) {
                snapshots.take(id);
            }
            topic.append(bootstrap, RECORDS);
            topic.awaitReplicated(bootstrap);
            context.kill(brokers);
            // The others elect their leaders first: a vote with the shortened log could lose acknowledged records.
            topic.append(bootstrap, RECORDS);
            for (int id : brokers) {
                snapshots.restore(id);
            }
        }
        return FaultContext.names(brokers) + " lost " + RECORDS + " applied records";
    }
}
