package io.flotilla.chaos.selftest;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.flotilla.chaos.check.core.CheckId;
import io.flotilla.chaos.inject.InjectedBug;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;

/**
 * The result of one selftest run; a line of the trial log.
 *
 * @param scenario the bug whose scenario was run
 * @param injected   whether the brokers had the bug
 * @param violated  checks that found something
 * @param missingHits the rules of the injected bug that should have fired and did not
 * @param problem why the run has no verdict; empty if it has one
 * @param seconds   that it took
 */
record Trial(
        InjectedBug scenario,
        boolean injected,
        long seed,
        Set<CheckId> violated,
        Set<String> missingHits,
        String problem,
        long seconds) {
    Trial {
        violated = Collections.unmodifiableSet(new TreeSet<>(violated));
        missingHits = Collections.unmodifiableSet(new TreeSet<>(missingHits));
    }

    /** What came of it. */
    enum Result {
        /** The bug was there, and a check that must find it did. */
        CAUGHT,
        /** The bug was there, and was not found by those checks. */
        MISSED,
        /** A rule of the bug never fired. The run proves nothing, and the script or the scenario must be fixed. */
        UNPLANTED,
        /** No bug, no alarm. */
        QUIET,
        /** No bug, and an alarm. */
        ALARM,
        /** The run did not come to its end. */
        BROKEN
    }

    Result result() {
        if (!problem.isEmpty()) {
            return Result.BROKEN;
        }
        if (!injected) {
            return violated.isEmpty() ? Result.QUIET : Result.ALARM;
        }
        if (!missingHits.isEmpty()) {
            return Result.UNPLANTED;
        }
        return Collections.disjoint(violated, scenario.caughtBy()) ? Result.MISSED : Result.CAUGHT;
    }

    /** Returns whether the result needs no investigation. */
    boolean isAsExpected() {
        return result() == Result.CAUGHT || result() == Result.QUIET;
    }

    /** Returns the name of the run's directory, which is unique among trials. */
    String name() {
        return name(scenario, injected, seed);
    }

    static String name(InjectedBug scenario, boolean planted, long seed) {
        return (planted ? "" : "clean-") + scenario + "-" + seed;
    }

    String toJson() {
        JsonObject line = new JsonObject();
        line.addProperty("scenario", scenario.name());
        line.addProperty("planted", injected);
        line.addProperty("seed", seed);
        line.addProperty("result", result().name());
        line.add("violated", array(violated));
        line.add("unplanted", array(missingHits));
        line.addProperty("problem", problem);
        line.addProperty("seconds", seconds);
        return line.toString();
    }

    private static JsonArray array(Set<?> values) {
        JsonArray array = new JsonArray();
        values.forEach(value -> array.add(value.toString()));
        return array;
    }

    /** @throws RuntimeException if the line is malformed */
    static Trial parse(String json) {
        JsonObject line = JsonParser.parseString(json).getAsJsonObject();
        Set<CheckId> violated = new TreeSet<>();
        for (JsonElement id : line.getAsJsonArray("violated")) {
            violated.add(CheckId.valueOf(id.getAsString()));
        }
        Set<String> unplanted = new TreeSet<>();
        line.getAsJsonArray("unplanted").forEach(rule -> unplanted.add(rule.getAsString()));
        return new Trial(
                InjectedBug.valueOf(line.get("scenario").getAsString()),
                line.get("planted").getAsBoolean(),
                line.get("seed").getAsLong(),
                violated,
                unplanted,
                line.get("problem").getAsString(),
                line.get("seconds").getAsLong());
    }
}
