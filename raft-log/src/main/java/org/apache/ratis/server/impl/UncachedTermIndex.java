package org.apache.ratis.server.impl;

import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;

/**
 * A {@link TermIndex} that equals the result of {@link TermIndex#valueOf} but avoids the lookup in its global cache.
 */
public record UncachedTermIndex(long term, long index) implements TermIndex {
    @Override
    public long getTerm() {
        return term;
    }

    @Override
    public long getIndex() {
        return index;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof TermIndex that && term == that.getTerm() && index == that.getIndex();
    }

    @Override
    public int hashCode() {
        return Long.hashCode(term) ^ Long.hashCode(index);
    }
}
