package io.flotilla.broker.kafka.group.classic;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Selects a group's protocol: the one that most members prefer among those that all of them support. */
final class ProtocolVote {
    private ProtocolVote() {}

    /** @param members each member's protocols in order of preference; at least one member and one common protocol */
    static String of(List<List<String>> members) {
        Set<String> common = new LinkedHashSet<>(members.get(0));
        members.forEach(common::retainAll);
        Map<String, Integer> votes = new LinkedHashMap<>();
        common.forEach(name -> votes.put(name, 0));
        members.forEach(names -> names.stream()
                .filter(common::contains)
                .findFirst()
                .ifPresent(name -> votes.merge(name, 1, Integer::sum)));
        String winner = members.get(0).get(0);
        int most = -1;
        for (Map.Entry<String, Integer> each : votes.entrySet()) { // the first member breaks ties
            if (each.getValue() > most) {
                most = each.getValue();
                winner = each.getKey();
            }
        }
        return winner;
    }
}
