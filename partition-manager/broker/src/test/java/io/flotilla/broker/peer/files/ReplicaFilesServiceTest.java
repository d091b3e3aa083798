package io.flotilla.broker.peer.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.broker.internal.v1.DescribeReplicaRequest;
import io.flotilla.broker.throttle.ReplicationThrottle;
import io.flotilla.metadata.MetadataImage;
import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import io.flotilla.raftlog.partition.replica.ReplicaExports;
import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ReplicaFilesServiceTest {
    /** Two requests run and 64 wait. */
    private static final int ACCEPTED = 2 + 64;

    @Test
    void shouldRefuseRequestsPastItsQueueAndRunTheOthers() throws ReflectiveOperationException {
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        DescribeReplicaRequest request = DescribeReplicaRequest.newBuilder()
                .setClusterId("c")
                .setGroupId(new UUID(1, 1).toString())
                .build();
        List<CompletableFuture<ErrorCode>> errors = new ArrayList<>();

        try (ReplicaExports exports = withoutReplicas(released);
                ReplicaFilesService served = new ReplicaFilesService(
                        exports,
                        new ReplicationThrottle(
                                ReplicationThrottle.Side.LEADER,
                                1,
                                () -> MetadataImage.empty("c"),
                                System::nanoTime))) {
            for (int number = 0; number < 10 * ACCEPTED; number++) {
                errors.add(served.describe(request).handle((response, failure) -> ((Refused) failure).code()));
            }
            released.complete(true);

            List<ErrorCode> codes = errors.stream().map(CompletableFuture::join).toList();
            assertThat(codes.subList(0, ACCEPTED)).containsOnly(ErrorCode.BROKER_NOT_AVAILABLE);
            assertThat(codes.subList(ACCEPTED, codes.size())).containsOnly(ErrorCode.OVERLOADED);
        }
    }

    /** Returns exports whose search for a replica blocks until it is released. The constructor is private to its package. */
    private static ReplicaExports withoutReplicas(CompletableFuture<Boolean> released)
            throws ReflectiveOperationException {
        Function<Object, @Nullable Object> nothing = id -> {
            released.join();
            return null;
        };
        Constructor<ReplicaExports> constructor =
                ReplicaExports.class.getDeclaredConstructor(Function.class, Function.class, Function.class);
        constructor.setAccessible(true);
        return constructor.newInstance(nothing, nothing, nothing);
    }
}
