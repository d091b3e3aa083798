package io.flotilla.chaos.fault.operator;

import java.io.IOException;
import java.util.List;

/** The steps of an {@link OperatorFault}. */
@FunctionalInterface
public interface OperatorAction {
    /**
     * Acts on a healthy cluster. It may leave brokers stopped, but undoes its other changes of their environment, also if it fails.
     *
     * @return the proof that it took effect
     */
    String perform(List<Integer> brokers, ScratchTopic topic) throws IOException;
}
