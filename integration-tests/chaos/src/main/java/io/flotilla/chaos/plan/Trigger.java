package io.flotilla.chaos.plan;

/** An event in the run after which a fault is injected immediately. */
public enum Trigger {
    /** It follows nothing. */
    NONE,
    /** A record was just acknowledged. */
    ACK,
    /** A broker just voted in an election. */
    VOTE,
    /** A partition has just got another leader. */
    LEADER
}
