package io.flotilla.chaos.fault;

import java.util.List;

/**
 * One fault, from arming to disarming. It is used once, by one thread, in the order of its methods. {@link #disarm} may
 * be called twice, and after an {@link #arm} that threw.
 */
public interface Fault {
    /**
     * Chooses the brokers and injects the fault.
     *
     * @return the ids of the affected brokers
     * @throws FaultException if that is not possible, and why
     */
    List<Integer> arm();

    /**
     * Proves that the fault took effect; may wait for the proof for some seconds. Called while it is armed, except for
     * faults whose effect shows only afterwards.
     *
     * @return the proof in words: what was measured
     * @throws FaultException if it cannot be proved: the run then proves nothing, and fails
     */
    String verify();

    /**
     * Undoes the fault and starts the brokers that it stopped. Afterwards every broker's process runs, but may not
     * serve yet; see {@link SlowRecoveryFault}.
     *
     * @throws FaultException if part of it cannot be undone
     */
    void disarm();
}
