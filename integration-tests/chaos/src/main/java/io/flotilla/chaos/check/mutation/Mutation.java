package io.flotilla.chaos.check.mutation;

import io.flotilla.chaos.check.core.CheckId;
import io.flotilla.chaos.history.Event;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * One way to make a valid history invalid.
 *
 * @param caughtBy exactly the checks that must report it
 */
record Mutation(String name, Set<CheckId> caughtBy, Consumer<MutableHistory> change) {
    static Mutation of(String name, Consumer<MutableHistory> change, CheckId first, CheckId... others) {
        return new Mutation(name, EnumSet.of(first, others), change);
    }

    List<Event> apply(List<Event> history) {
        var mutableHistory = new MutableHistory(history);
        change.accept(mutableHistory);
        return mutableHistory.history();
    }
}
