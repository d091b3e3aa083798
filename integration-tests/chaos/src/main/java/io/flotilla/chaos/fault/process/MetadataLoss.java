package io.flotilla.chaos.fault.process;

import io.flotilla.chaos.fault.FaultContext;
import io.flotilla.chaos.fault.FaultException;
import io.flotilla.chaos.fault.FaultSpec;
import io.flotilla.chaos.fault.Parameters;
import io.flotilla.chaos.fault.SlowRecoveryFault;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * N25: takes down a majority of the metadata's voters, which may include the leader, by SIGSTOP ({@code how=pause}) or
 * SIGKILL ({@code how=kill}). The target is ignored.
 */
public final class MetadataLoss implements SlowRecoveryFault {
    private final FaultContext faultContext;
    private final long seed;
    private final boolean byKill;
    private List<Integer> victims = List.of();
    private int voters;

    public MetadataLoss(FaultContext faultContext, FaultSpec spec, long seed) {
        this.faultContext = faultContext;
        this.seed = seed;
        Parameters parameters = Parameters.of(spec);
        this.byKill = parameters.choice("how", "pause", "kill").equals("kill");
        parameters.requireAllKnown();
    }

    @Override
    public List<Integer> arm() {
        List<Integer> all = new ArrayList<>(faultContext.roles().metadataVoters());
        voters = all.size();
        Collections.shuffle(all, new Random(seed));
        victims = all.subList(0, voters / 2 + 1).stream()
                .filter(faultContext.cluster().respondingIds()::contains)
                .sorted()
                .toList();
        if (byKill) {
            faultContext.kill(victims);
        } else {
            victims.forEach(faultContext.cluster()::pause);
        }
        return victims;
    }

    @Override
    public String verify() {
        long gone = faultContext.cluster().brokerIds().stream()
                .filter(id -> !faultContext.cluster().isRunning(id) || faultContext.isStopped(id))
                .count();
        if (victims.isEmpty() || gone < victims.size()) {
            throw new FaultException("of " + FaultContext.names(victims) + " only " + gone + " are gone");
        }
        return victims.size() + " of " + voters + " voters of the metadata are gone: " + FaultContext.names(victims)
                + (byKill ? " ended" : " in state T");
    }

    @Override
    public void disarm() {
        if (!byKill) {
            victims.stream().filter(faultContext.cluster()::isRunning).forEach(faultContext.cluster()::resume);
        }
        faultContext.launch(victims);
    }

    @Override
    public void awaitRecovery() {
        faultContext.awaitReady(victims);
    }
}
