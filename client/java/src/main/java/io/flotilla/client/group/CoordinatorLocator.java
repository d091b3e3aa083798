package io.flotilla.client.group;

import io.flotilla.client.BrokerAddress;
import io.flotilla.client.transport.BrokerDirectory;
import io.flotilla.client.transport.Failure;
import io.flotilla.protocol.error.ErrorCode;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the group coordinator. It uses the broker that was last named or last responded as coordinator, and otherwise
 * tries the brokers in turn.
 *
 * <p>Threading: thread-safe.
 */
public final class CoordinatorLocator {
    private final BrokerDirectory brokers;
    private @Nullable BrokerAddress known;

    /** The brokers with a certificate error since a coordinator last responded. */
    private final Set<BrokerAddress> skipped = new HashSet<>();

    public CoordinatorLocator(BrokerDirectory brokers) {
        this.brokers = brokers;
    }

    /** Returns the broker to try next. */
    public synchronized BrokerAddress broker() {
        BrokerAddress named = known;
        return named != null ? named : brokers.candidates().get(0);
    }

    /** Records that this broker responded as the coordinator. */
    synchronized void confirmed(BrokerAddress broker) {
        known = broker;
        skipped.clear();
    }

    /** Records that another broker named this one as the coordinator. */
    synchronized void redirected(BrokerAddress broker) {
        known = broker;
    }

    /** Classifies a stream's failure, which becomes non-retriable if no known address leads to a broker. */
    Failure classify(BrokerAddress broker, Failure failure) {
        return brokers.classify(broker, failure);
    }

    /**
     * Returns whether another attempt can help. After a certificate error it can while the coordinator is unknown,
     * until the search returns to the same broker.
     */
    synchronized boolean shouldRetry(BrokerAddress broker, Failure failure) {
        if (!failure.isCertificateError()) {
            return failure.code().retriable();
        }
        boolean othersLeft = !broker.equals(known) && brokers.candidates().size() > 1 && skipped.add(broker);
        if (!othersLeft) {
            skipped.clear();
            failed(broker, failure); // the next call starts with another broker
        }
        return othersLeft;
    }

    /** Returns whether the failed broker named another one, which is then tried immediately. */
    synchronized boolean failed(BrokerAddress broker, Failure failure) {
        if (failure.code() == ErrorCode.CONCURRENT_TRANSACTIONS
                || failure.code() == ErrorCode.UNSTABLE_OFFSETS) { // only the coordinator says so
            confirmed(broker);
            return false;
        }
        Optional<BrokerAddress> other = failure.leaderOtherThan(broker);
        if (other.isPresent()) {
            known = other.get();
            return true;
        }
        if (broker.equals(known)) {
            known = null;
        }
        brokers.failed(broker);
        return false;
    }
}
