package io.flotilla.archive.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

/** Tries every operation that an archive needs, so that a missing permission is found before the first backup. */
public final class StoreProbe {
    private static final int BYTES = 1_024;

    private StoreProbe() {}

    /**
     * @param directory a prefix of keys, which ends with a slash and is used for nothing else
     * @throws StoreException for the first operation that fails or gives a wrong result
     */
    public static void run(ObjectStore store, String directory) throws IOException {
        byte[] content = new byte[BYTES];
        ThreadLocalRandom.current().nextBytes(content);
        String key = directory + UUID.randomUUID();
        List<String> leftovers = keysIn(store, directory);
        for (String leftover : leftovers) { // first, so that a store that cannot delete does not fill up
            store.delete(leftover);
        }
        store.put(key, ObjectStore.Content.of(ByteBuffer.wrap(content)));
        require(
                store,
                store.get(key, 1, BYTES / 2).equals(ByteBuffer.wrap(content, 1, BYTES / 2)),
                "returns other bytes than were written");
        require(store, keysIn(store, directory).contains(key), "does not list an object that was just written");
        store.delete(key);
        require(store, !keysIn(store, directory).contains(key), "still lists an object that was deleted");
    }

    private static List<String> keysIn(ObjectStore store, String directory) throws IOException {
        List<String> keys = new ArrayList<>();
        store.list(directory, (key, bytes) -> keys.add(key));
        return keys;
    }

    private static void require(ObjectStore store, boolean holds, String fault) throws StoreException {
        if (!holds) {
            throw new StoreException(
                    store + " " + fault + "; use a store with strong consistency, and no cache before it");
        }
    }
}
