package io.flotilla.chaos.fault;

/**
 * A fault whose brokers need time to recover. {@link #disarm} starts the recovery without waiting, so that concurrent
 * faults are not held longer than planned. {@link #awaitRecovery} is called when all are disarmed.
 */
public interface SlowRecoveryFault extends Fault {
    /**
     * Waits until the brokers run again; may be called after a {@link #disarm} that threw.
     *
     * @throws FaultException if one does not, and why
     */
    void awaitRecovery();
}
