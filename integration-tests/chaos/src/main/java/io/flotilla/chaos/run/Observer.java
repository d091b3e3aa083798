package io.flotilla.chaos.run;

/** Polls the cluster and records what it observes. */
interface Observer {
    /** Polls once, on the observer's thread, in bounded time. */
    void poll();
}
