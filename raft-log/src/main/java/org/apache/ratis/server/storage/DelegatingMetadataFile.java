package org.apache.ratis.server.storage;

import java.io.File;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/**
 * Adapts another implementation of a member's term and vote file to the type that Ratis requires. The class is
 * Flotilla's. It is in a Ratis package because that type is package-private.
 */
@NullMarked
public final class DelegatingMetadataFile extends RaftStorageMetadataFileImpl {
    private final RaftStorageMetadataFile delegate;

    public DelegatingMetadataFile(File file, RaftStorageMetadataFile delegate) {
        super(file);
        this.delegate = delegate;
    }

    @Override
    public RaftStorageMetadata getMetadata() throws IOException {
        return delegate.getMetadata();
    }

    @Override
    public void persist(RaftStorageMetadata metadata) throws IOException {
        delegate.persist(metadata);
    }
}
