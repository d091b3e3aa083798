package io.flotilla.archive.context;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.flotilla.archive.store.DirectoryStore;
import io.flotilla.archive.store.ObjectStore;
import io.flotilla.archive.store.StoreCounts;
import io.flotilla.archive.store.StoreException;
import io.flotilla.archive.store.StoreUrl;
import io.flotilla.archive.store.s3.S3Connection;
import io.flotilla.metadata.archive.ArchiveState;
import org.jspecify.annotations.Nullable;

/** Opens object stores by their URLs. Threading: thread-safe. */
public final class Stores implements AutoCloseable {
    private final ArchiveSettings settings;
    private final StoreCounts counts = new StoreCounts();

    @GuardedBy("this")
    private @Nullable S3Connection s3;

    @GuardedBy("this")
    private boolean closed;

    public Stores(ArchiveSettings settings) {
        this.settings = settings;
    }

    public StoreCounts counts() {
        return counts;
    }

    /** Returns the store of {@code archive.url}. */
    public ObjectStore own() throws StoreException {
        return at(settings.url()
                .orElseThrow(() -> new StoreException("this broker has no archive.url; set it on every broker")));
    }

    public ObjectStore at(StoreUrl url) throws StoreException {
        return counts.counting(
                url instanceof StoreUrl.S3 bucket
                        ? s3().storeAt(bucket)
                        : new DirectoryStore(((StoreUrl.Directory) url).path()));
    }

    /** Returns the store of the cluster's own archive or of one of its sources. */
    public ObjectStore of(ArchiveState state, String archive) throws StoreException {
        ArchiveState.Source source = state.sources().get(archive);
        return source == null || source.url().isEmpty() ? own() : at(StoreUrl.parse(source.url()));
    }

    private synchronized S3Connection s3() throws StoreException {
        if (closed) {
            throw new StoreException("this broker is stopping");
        }
        if (s3 == null) {
            s3 = new S3Connection(settings.s3());
        }
        return s3;
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (s3 != null) {
            s3.close();
        }
    }
}
