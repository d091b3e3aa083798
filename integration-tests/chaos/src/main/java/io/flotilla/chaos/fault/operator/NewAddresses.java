package io.flotilla.chaos.fault.operator;

import io.flotilla.chaos.fault.FaultContext;
import java.io.IOException;
import java.util.List;

/** N35: brokers restart at new addresses, must replicate there, and move back. */
public record NewAddresses(FaultContext context) implements OperatorAction {
    @Override
    public String perform(List<Integer> brokers, ScratchTopic topic) throws IOException {
        context.kill(brokers);
        try (var moved = new MovedBrokers(context, brokers)) {
            String bootstrap = moved.start();
            topic.append(bootstrap, 100);
            topic.awaitReplicated(bootstrap);
            return FaultContext.names(brokers) + " replicated records at " + bootstrap;
        }
    }
}
