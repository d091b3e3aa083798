package io.flotilla.raftlog.raft.ratis;

import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread group of a host's Ratis server, with one child group per member. It reports uncaught exceptions, which
 * Ratis does not handle: the member would continue without the thread, as a leader that never steps down or a follower
 * that never starts an election.
 *
 * <p>Threading: thread-safe.
 */
final class RatisThreadGroup extends ThreadGroup {
    private static final Logger LOG = LoggerFactory.getLogger(RatisThreadGroup.class);

    /** Notified when a thread dies. */
    interface Owner {
        /** @param thread the thread that the failure is terminating */
        void threadEnded(Thread thread, Throwable failure);
    }

    private final Map<ThreadGroup, WeakReference<Owner>> owners = new WeakHashMap<>();

    RatisThreadGroup(String name) {
        super(name);
    }

    /** Registers the owner of a member's thread group. The owner is referenced weakly. */
    void watch(ThreadGroup member, Owner owner) {
        synchronized (owners) {
            owners.put(member, new WeakReference<>(owner));
        }
    }

    @Override
    public void uncaughtException(Thread thread, Throwable failure) {
        Owner owner = ownerOf(thread.getThreadGroup());
        if (owner == null) {
            LOG.error("Ratis thread {} ended with an internal error", thread.getName(), failure);
        } else {
            owner.threadEnded(thread, failure);
        }
    }

    private @Nullable Owner ownerOf(@Nullable ThreadGroup member) {
        synchronized (owners) {
            WeakReference<Owner> owner = owners.get(member);
            return owner == null ? null : owner.get();
        }
    }
}
