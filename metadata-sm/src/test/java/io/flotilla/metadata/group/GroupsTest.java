package io.flotilla.metadata.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GroupsTest {
    /** {@code Aa} and {@code BB} have the same hash code, so some names share a leaf. */
    private static String name(Random random) {
        return (random.nextBoolean() ? "Aa" : "BB") + random.nextInt(300);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void holdsWhatAMapHoldsAndNamesExactlyWhatChanged(long seed) {
        Random random = new Random(seed);
        Map<String, GroupEntry> model = new TreeMap<>();
        Groups groups = Groups.NONE;
        for (int round = 0; round < 200; round++) {
            Groups earlier = groups;
            Set<String> changed = new HashSet<>();
            for (int step = 0; step < 20; step++) {
                String name = name(random);
                if (random.nextInt(3) == 0) {
                    model.remove(name);
                    groups = groups.without(name);
                } else {
                    GroupEntry entry = GroupEntry.empty(name, 100L * round + step);
                    model.put(name, entry);
                    groups = groups.with(entry);
                }
                changed.add(name);
            }
            changed.removeIf(name -> earlier.group(name).equals(Optional.ofNullable(model.get(name))));

            assertThat(groups.all()).as("seed %d", seed).isEqualTo(List.copyOf(model.values()));
            assertThat(groups.size()).isEqualTo(model.size());
            assertThat(groups.encodedBytes())
                    .isEqualTo(
                            model.values().stream().mapToLong(EncodedSize::of).sum());
            assertThat(groups.changedSince(earlier)).containsExactlyInAnyOrderElementsOf(changed);
            assertThat(groups).isNotEqualTo(earlier);
        }
        for (String name : model.keySet()) {
            groups = groups.without(name);
        }
        assertThat(groups).isEqualTo(Groups.NONE);
    }
}
