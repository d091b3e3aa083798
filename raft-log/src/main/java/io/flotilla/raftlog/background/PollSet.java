package io.flotilla.raftlog.background;

import java.util.Collections;
import java.util.Iterator;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Periodic checks of many items, most of which are idle. A pass runs the checks that were activated since the previous one,
 * and a bounded number of the others in turn. Its cost therefore does not grow with the idle items.
 *
 * <p>Threading: thread-safe; passes must not overlap.
 */
public final class PollSet {
    private final int idlePerPassMax;
    private final Set<Item> all = ConcurrentHashMap.newKeySet();

    /** Holds each item at most once. */
    private final Queue<Item> active = new ConcurrentLinkedQueue<>();

    private Iterator<Item> nextIdle = Collections.emptyIterator();
    private long pass;

    /** @param idlePerPassMax with at most this many items, each pass checks all of them */
    public PollSet(int idlePerPassMax) {
        this.idlePerPassMax = idlePerPassMax;
    }

    /** Returns an item, which is checked once it is added. The check must not throw or block. */
    public Item newItem(Runnable check) {
        return new Item(check);
    }

    /** One item's check. */
    public final class Item {
        private final Runnable check;
        private final AtomicBoolean activated = new AtomicBoolean();
        private long lastPass;

        private Item(Runnable check) {
            this.check = check;
        }

        public void add() {
            all.add(this);
            activate();
        }

        /** Makes the next pass run the check. The check itself may call this. */
        public void activate() {
            if (!activated.get() && activated.compareAndSet(false, true)) {
                active.add(this);
            }
        }

        public void remove() {
            all.remove(this);
        }

        private void checkOnce() {
            if (lastPass != pass && all.contains(this)) {
                lastPass = pass;
                check.run();
            }
        }
    }

    /** Runs one pass. */
    public void poll() {
        pass++;
        for (int left = active.size(); left > 0; left--) {
            Item item = active.remove();
            item.activated.set(false);
            item.checkOnce();
        }
        if (!nextIdle.hasNext() || all.size() <= idlePerPassMax) {
            nextIdle = all.iterator();
        }
        for (int left = idlePerPassMax; left > 0 && nextIdle.hasNext(); left--) {
            nextIdle.next().checkOnce();
        }
    }
}
