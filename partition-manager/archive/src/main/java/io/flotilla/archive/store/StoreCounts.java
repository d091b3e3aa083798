package io.flotilla.archive.store;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.ToLongFunction;

/** Counts a broker's calls to object stores. A call may make several attempts, and a listing has a request for each page. Threading: thread-safe. */
public final class StoreCounts {
    /** The kinds of calls. */
    public enum Call {
        PUT,
        GET,
        LIST,
        DELETE
    }

    private record Counters(LongAdder calls, LongAdder failures, LongAdder bytes) {}

    private final List<Counters> counters = Arrays.stream(Call.values())
            .map(call -> new Counters(new LongAdder(), new LongAdder(), new LongAdder()))
            .toList();

    @SuppressWarnings("EnumOrdinal")
    private Counters of(Call call) {
        return counters.get(call.ordinal());
    }

    public long calls(Call call) {
        return of(call).calls.sum();
    }

    public long failures(Call call) {
        return of(call).failures.sum();
    }

    /** Returns the bytes of the successful calls. */
    public long bytes(Call call) {
        return of(call).bytes.sum();
    }

    private interface Operation<T> {
        T run() throws IOException;
    }

    @CanIgnoreReturnValue
    private <T> T count(Call call, ToLongFunction<T> bytes, Operation<T> operation) throws IOException {
        of(call).calls.increment();
        try {
            T result = operation.run();
            of(call).bytes.add(bytes.applyAsLong(result));
            return result;
        } catch (IOException failed) {
            of(call).failures.increment();
            throw failed;
        }
    }

    /** Returns a store whose calls are counted here. */
    public ObjectStore counting(ObjectStore store) {
        return new ObjectStore() {
            @Override
            public void put(String key, Content content) throws IOException {
                count(Call.PUT, Content::bytes, () -> {
                    store.put(key, content);
                    return content;
                });
            }

            @Override
            public ByteBuffer get(String key) throws IOException {
                return count(Call.GET, ByteBuffer::remaining, () -> store.get(key));
            }

            @Override
            public ByteBuffer get(String key, long position, int length) throws IOException {
                return count(Call.GET, ByteBuffer::remaining, () -> store.get(key, position, length));
            }

            @Override
            public void list(String prefix, Visitor visitor) throws IOException {
                count(Call.LIST, listed -> 0, () -> {
                    store.list(prefix, visitor);
                    return prefix;
                });
            }

            @Override
            public List<String> directories() throws IOException {
                return count(Call.LIST, listed -> 0, store::directories);
            }

            @Override
            public void delete(String key) throws IOException {
                count(Call.DELETE, deleted -> 0, () -> {
                    store.delete(key);
                    return key;
                });
            }

            @Override
            public String toString() {
                return store.toString();
            }
        };
    }
}
