package io.flotilla.broker.watchdog;

import io.flotilla.broker.config.Listeners;
import io.flotilla.broker.health.Alarm;
import io.flotilla.protocol.address.HostPort;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds a listening socket that has closed. With SO_REUSEADDR, Linux refuses to bind an address only while a socket listens on it.
 * Unlike a connection, that test does not depend on load or connection limits, and leaves nothing in the audit log.
 */
final class ListenerCheck {
    /** A third of the timeout, because no load explains a closed socket. */
    static final int CLOSED_ROUNDS_MAX = Watchdog.ROUNDS / 3;

    private final InetSocketAddress address;
    private final Symptom symptom;

    /** A Kafka listener may open long after the start, when the feature level allows it. */
    private boolean hasListened;

    private int closedRounds;

    ListenerCheck(String name, HostPort bound) {
        this.address = bound.isWildcard()
                ? new InetSocketAddress(bound.port())
                : new InetSocketAddress(bound.host(), bound.port());
        this.symptom = new Symptom(
                new Alarm(Alarm.Kind.LISTENER_DOWN, "the " + name + " listener no longer listens on " + bound), true);
    }

    static List<ListenerCheck> of(Listeners listeners) {
        List<ListenerCheck> checks = new ArrayList<>();
        checks.add(new ListenerCheck("GRPC", listeners.grpc()));
        checks.add(new ListenerCheck("INTERNAL", listeners.internal()));
        listeners.kafkaListeners().forEach(kafka -> checks.add(new ListenerCheck(kafka.name(), kafka.address())));
        listeners.http().ifPresent(http -> checks.add(new ListenerCheck("HTTP", http)));
        listeners.https().ifPresent(https -> checks.add(new ListenerCheck("HTTPS", https)));
        return checks;
    }

    /** Runs one round. */
    List<Symptom> check() {
        try (Socket probe = new Socket()) {
            probe.setReuseAddress(true);
            probe.bind(address);
            closedRounds += hasListened ? 1 : 0;
        } catch (IOException failure) { // others than BindException, such as too many open files, prove nothing
            hasListened |= failure instanceof BindException;
            reset();
        }
        return closedRounds < CLOSED_ROUNDS_MAX ? List.of() : List.of(symptom);
    }

    void reset() {
        closedRounds = 0;
    }
}
