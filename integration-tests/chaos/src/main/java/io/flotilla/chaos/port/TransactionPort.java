package io.flotilla.chaos.port;

import io.flotilla.chaos.history.PartitionName;
import java.time.Duration;
import java.util.function.Predicate;

/** The transactional clients of a {@link ClientPort}. Closing that port ends them as if their process had died. */
public interface TransactionPort {
    /** The coordinator aborts a transaction that is open for longer. It outlasts a request that times out and is sent again. */
    Duration TIMEOUT = Duration.ofSeconds(12);

    /** Takes over a transactional id. */
    CallResult<Writer> writer(String transactionalId);

    /** Takes over the transactional id that equals the member's name, and joins the group. */
    CallResult<Copier> copier(MemberOptions member, String targetTopic);

    /** Returns a reader of committed records. */
    ReaderPort reader(int pollRecordsMax);

    /** The open transaction of a {@link Writer}. */
    interface Sender {
        void send(PartitionName partition, byte[] key, byte[] value);

        /** Waits until every record so far is acknowledged or has failed. */
        void flush();
    }

    /** A transactional producer. */
    interface Writer {
        /** Runs a transaction, which is aborted unless the work returns true. The result is OK only if it has committed. */
        CallResult<Boolean> run(Predicate<Sender> work);

        /** Returns false after an error that only a new producer recovers from. */
        boolean isUsable();
    }

    /** A group member that copies records exactly once, each to the partition of the same number. */
    interface Copier {
        /** Polls once, and copies the records in a transaction that has their offsets. Without {@code commit} it then aborts. */
        void copy(Duration pollTimeout, boolean commit);

        /** Returns false after an error that only new clients recover from. */
        boolean isUsable();

        /** Leaves the group. */
        void leave();
    }
}
