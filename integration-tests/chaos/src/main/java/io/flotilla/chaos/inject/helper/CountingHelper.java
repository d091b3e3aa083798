package io.flotilla.chaos.inject.helper;

/** The base of all Byteman helpers: counts the hits of rules. */
public class CountingHelper {
    /**
     * Counts a hit of a rule. It is cheap and survives a kill. Always returns true, so that it can be a rule's
     * condition.
     */
    public boolean hit(String rule) {
        HitCounter.of(rule).increment();
        return true;
    }
}
