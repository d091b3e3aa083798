package io.flotilla.archive;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** Visits every state of a model, breadth first. States are values. */
public final class StateSpace {
    private StateSpace() {}

    /** Receives the successors of a state. */
    public interface Steps<S> {
        void add(String action, S next);
    }

    /** @param violation the broken invariant and a shortest trace to it; empty if there is none */
    public record Result(int states, Optional<String> violation) {}

    private record Origin<S>(S state, String action) {}

    public static <S> Result explore(
            S initial, BiConsumer<S, Steps<S>> successors, Function<S, Optional<String>> invariant) {
        Map<S, Origin<S>> origins = new HashMap<>(Map.of(initial, new Origin<>(initial, "")));
        Queue<S> open = new ArrayDeque<>(List.of(initial));
        while (!open.isEmpty()) {
            S state = open.remove();
            Optional<String> broken = invariant.apply(state);
            if (broken.isPresent()) {
                Deque<String> trace = new ArrayDeque<>();
                for (S at = state;
                        !at.equals(initial);
                        at = Objects.requireNonNull(origins.get(at)).state()) {
                    trace.addFirst(Objects.requireNonNull(origins.get(at)).action());
                }
                return new Result(origins.size(), Optional.of(broken.get() + " after: " + String.join(", ", trace)));
            }
            successors.accept(state, (action, next) -> {
                if (origins.putIfAbsent(next, new Origin<>(state, action)) == null) {
                    open.add(next);
                }
            });
        }
        return new Result(origins.size(), Optional.empty());
    }
}
