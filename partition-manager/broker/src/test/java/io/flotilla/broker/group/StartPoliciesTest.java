package io.flotilla.broker.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.metadata.group.GroupEntry;
import io.flotilla.metadata.group.Groups;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StartPoliciesTest {
    private static final int GROUPS = 10;

    private final StartPolicies starts = new StartPolicies();
    private Groups groups = Groups.NONE;

    @Test
    void shouldKeepOnlyExistingGroupsAfterTenTimesAsManyWereDeleted() {
        int created = 11 * GROUPS;

        for (int number = 0; number < created; number++) {
            groups = groups.without("group-" + (number - GROUPS)).with(GroupEntry.empty("group-" + number, 0));
            starts.update("group-" + number, StartPolicy.END, () -> groups);
        }

        assertThat(IntStream.range(0, created)
                        .filter(number -> starts.of(GroupEntry.empty("group-" + number, 0)) == StartPolicy.END)
                        .boxed()
                        .toList())
                .isEqualTo(IntStream.range(created - GROUPS, created).boxed().toList());
    }
}
