package io.flotilla.broker.kafka.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.broker.kafka.codec.RequestKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RequestQueueTest {
    private static final int REQUESTS = 200;

    private final RequestQueue<Integer, String> line = new RequestQueue<>();

    @Test
    void shouldBeginAppendsSideBySideAndOthersAlone() {
        line.arrived(1, RequestKind.APPEND);
        line.arrived(2, RequestKind.APPEND);
        line.arrived(3, RequestKind.OTHER);

        assertThat(line.next()).map(RequestQueue.Slot::frame).hasValue(1);
        assertThat(line.next()).map(RequestQueue.Slot::frame).hasValue(2);
        assertThat(line.next()).isEmpty();
    }

    @Test
    void shouldBeginCommitsSideBySideButNotBesideAppends() {
        line.arrived(1, RequestKind.COMMIT);
        line.arrived(2, RequestKind.COMMIT);
        line.arrived(3, RequestKind.APPEND);

        assertThat(line.next()).map(RequestQueue.Slot::frame).hasValue(1);
        assertThat(line.next()).map(RequestQueue.Slot::frame).hasValue(2);
        assertThat(line.next()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void answersLeaveInTheOrderOfRequestsWhateverTheOrderOfTheWork(long seed) {
        Random random = new Random(seed);
        List<RequestQueue.Slot<Integer, String>> working = new ArrayList<>();
        List<RequestQueue.Slot<Integer, String>> leaving = new ArrayList<>();
        List<Integer> left = new ArrayList<>();
        int arrived = 0;
        while (left.size() < REQUESTS) {
            switch (random.nextInt(4)) {
                case 0 -> {
                    if (arrived < REQUESTS) {
                        line.arrived(arrived++, random.nextInt(3) > 0 ? RequestKind.APPEND : RequestKind.OTHER);
                    }
                }
                case 1 -> {
                    Optional<RequestQueue.Slot<Integer, String>> next = line.next();
                    if (next.isPresent() && !next.get().appends()) {
                        assertThat(working).as("seed %d", seed).isEmpty();
                        assertThat(leaving).as("seed %d", seed).isEmpty();
                    }
                    next.ifPresent(working::add);
                }
                case 2 -> {
                    if (!working.isEmpty()) {
                        RequestQueue.Slot<Integer, String> done = working.remove(random.nextInt(working.size()));
                        line.completed(done, "answer").forEach(each -> leaving.add(each.slot()));
                    }
                }
                default -> {
                    if (!leaving.isEmpty()) {
                        RequestQueue.Slot<Integer, String> first = leaving.remove(0);
                        line.sent(first);
                        left.add(first.frame());
                    }
                }
            }
        }
        assertThat(left).as("seed %d", seed).isSorted().doesNotHaveDuplicates();
        assertThat(line.size()).isZero();
    }
}
