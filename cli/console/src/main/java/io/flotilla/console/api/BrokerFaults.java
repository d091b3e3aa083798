package io.flotilla.console.api;

import java.util.Map;

/** Injects faults into the brokers of a development cluster. */
public interface BrokerFaults {
    /** What was done to a broker. */
    enum State {
        RUNNING,
        KILLED,
        PAUSED,
        CUT_OFF,
        STARTING
    }

    /** What can be done to a broker. */
    enum Action {
        KILL,
        PAUSE,
        CUT_OFF,
        /** Ends any fault. */
        RESTORE
    }

    /** Returns the state of each broker, by id. */
    Map<Integer, State> states();

    /** Returns before a killed broker has started again. */
    void apply(int brokerId, Action action);
}
