package io.flotilla.chaos.inject;

import io.flotilla.chaos.fault.FaultContext;
import io.flotilla.chaos.fault.FaultException;
import io.flotilla.chaos.fault.FaultSpec;
import io.flotilla.chaos.fault.Parameters;
import io.flotilla.chaos.fault.SlowRecoveryFault;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * N28: a failpoint fails. The parameters are {@code point}, by default a frequently reached one that the seed chooses;
 * {@code action}, which is {@code exception}, {@code halt} or {@code sleep}; {@code after}, the number of hits that
 * succeed first, 0 to 1,000,000; {@code times}, the number that fail then, 1 by default; and {@code sleep.ms}, 0 to
 * 60,000, 300 by default.
 */
final class FailpointFault implements SlowRecoveryFault {
    private static final long PASSES_MAX = 1_000_000;
    private static final long SLEEP_MILLIS = 300;
    private static final long SLEEP_MILLIS_MAX = 60_000;
    private static final Duration HIT_TIMEOUT = Duration.ofSeconds(20);
    private static final AtomicInteger COMMANDS = new AtomicInteger();

    /**
     * The failpoints that a busy broker reaches constantly. The others are reached at an election, or twice a minute.
     */
    private static final List<Failpoint> USUAL = List.of(
            Failpoint.RAFT_LOG_APPEND,
            Failpoint.RAFT_LOG_SYNC,
            Failpoint.RAFT_LOG_SYNCED,
            Failpoint.SEGMENT_APPEND,
            Failpoint.INDEX_WRITE,
            Failpoint.APPLIED,
            Failpoint.REPLY);

    private final FaultContext faultContext;
    private final RuleHits ruleHits;
    private final FaultSpec spec;
    private final long seed;
    private final FailpointCommand command;
    private final Map<Integer, Long> victims = new LinkedHashMap<>();

    FailpointFault(FaultContext faultContext, RuleHits ruleHits, FaultSpec spec, long seed) {
        this.faultContext = faultContext;
        this.ruleHits = ruleHits;
        this.spec = spec;
        this.seed = seed;
        Parameters parameters = Parameters.of(spec);
        Failpoint chosen = USUAL.get(new Random(seed).nextInt(USUAL.size()));
        try {
            this.command = new FailpointCommand(
                    COMMANDS.incrementAndGet(),
                    Failpoint.parse(parameters.text("point", chosen.id())),
                    FailpointCommand.Action.valueOf(parameters
                            .choice("action", "exception", "halt", "sleep")
                            .toUpperCase(Locale.ROOT)),
                    parameters.number("after", 0, 0, PASSES_MAX),
                    parameters.number("times", 1, 1, PASSES_MAX),
                    parameters.number("sleep.ms", SLEEP_MILLIS, 0, SLEEP_MILLIS_MAX));
        } catch (IllegalArgumentException wrong) {
            throw new FaultException("parameters of " + spec.id() + ": " + wrong.getMessage(), wrong);
        }
        parameters.requireAllKnown();
    }

    @Override
    public List<Integer> arm() {
        List<Integer> chosen = faultContext.roles().resolve(spec.target(), seed);
        try {
            for (int id : chosen) {
                long pid = faultContext.cluster().pid(id);
                // An exception also ends a broker if it looks like a disk failure.
                faultContext.cluster().expectExit(id);
                victims.put(id, pid);
                command.write(ruleHits.directory(), pid);
            }
        } catch (IOException failure) {
            throw new FaultException("cannot send the command '" + command + "'", failure);
        }
        return chosen;
    }

    @Override
    public String verify() {
        FaultContext.await(
                HIT_TIMEOUT,
                "a pass of failpoint " + command.point().id() + " on "
                        + FaultContext.names(List.copyOf(victims.keySet())),
                () -> failures() > 0,
                () -> "none after the command '" + command + "'");
        return failures() + " times at " + command.point().id();
    }

    /** Counts the injected failures in the targeted processes. */
    private long failures() {
        return victims.values().stream().mapToLong(this::failuresOf).sum();
    }

    private long failuresOf(long pid) {
        try {
            return ruleHits.of(command.point().id(), pid);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /**
     * Restarts a broker that lost a replica to an exception, as an operator would. It also restarts one that was told
     * to halt, since that counts its hit before it exits and may still appear to run.
     */
    @Override
    public void disarm() {
        try {
            for (Map.Entry<Integer, Long> victim : victims.entrySet()) {
                FailpointCommand.delete(ruleHits.directory(), victim.getValue());
                boolean same = faultContext.cluster().isRunning(victim.getKey())
                        && faultContext.cluster().pid(victim.getKey()) == victim.getValue();
                if (same && command.action() != FailpointCommand.Action.SLEEP && failuresOf(victim.getValue()) > 0) {
                    faultContext.kill(List.of(victim.getKey()));
                }
            }
        } catch (IOException failure) {
            throw new FaultException("cannot cancel the command '" + command + "'", failure);
        }
        faultContext.launch(victims.keySet());
    }

    @Override
    public void awaitRecovery() {
        faultContext.awaitReady(victims.keySet());
    }
}
