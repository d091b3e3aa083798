package io.flotilla.chaos.net;

import io.flotilla.chaos.fault.FaultSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * N4: splits the brokers into two groups that cannot reach each other. {@code shape} is {@code isolate}, the targets
 * against all others; {@code halves}, chosen at random; {@code random}, of random sizes; or {@code minority}, the
 * targets plus as many others as still form a minority. By default clients reach {@code all} brokers;
 * {@code clients=group} cuts them off from the targets' group, and {@code clients=others} from the rest.
 */
final class Partition extends LinkFault {
    private final String shape;
    private final String clients;

    Partition(FaultSpec spec, long seed, LinkClaims claims, TargetResolver targetResolver) {
        super(spec, seed, claims, targetResolver);
        this.shape = parameters().choice("shape", "isolate", "halves", "random", "minority");
        this.clients = parameters().choice("clients", "all", "group", "others");
        parameters().requireAllKnown();
    }

    @Override
    public List<Integer> arm() {
        SortedSet<Integer> group = group();
        SortedSet<Integer> others = others(group);
        List<DirectedLink> directed = new ArrayList<>(directedLinks("both", group, others));
        if (!clients.equals("all")) {
            directed.addAll(directedLinks("both", clients.equals("group") ? group : others, List.of(Links.CLIENTS)));
        }
        claim(directed, LinkRule::withCut);
        return List.copyOf(group);
    }

    private SortedSet<Integer> group() {
        List<Integer> all = new ArrayList<>(links().nodes());
        Collections.shuffle(all, random());
        return switch (shape) {
            case "halves" -> new TreeSet<>(all.subList(0, all.size() / 2));
            case "random" -> new TreeSet<>(all.subList(0, 1 + random().nextInt(Math.max(1, all.size() - 1))));
            case "minority" -> {
                SortedSet<Integer> group = targeted();
                all.removeAll(group);
                group.addAll(all.subList(0, Math.max(0, (links().nodes().size() - 1) / 2 - group.size())));
                yield group;
            }
            default -> targeted();
        };
    }

    @Override
    public String verify() {
        return proofOfSilence();
    }
}
