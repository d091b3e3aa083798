package io.flotilla.chaos.net;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * Combines the changes that several faults make to the same links. A link applies all claims on it gracefully, and
 * releasing one leaves the others in force.
 *
 * <p>Threading: safe for all threads.
 */
public final class LinkClaims {
    private record Pair(int from, int to) {}

    /** One fault's change to one link. Two claims are never equal. */
    static final class Claim {
        private final Pair pair;
        private final UnaryOperator<LinkRule> change;

        private Claim(Pair pair, UnaryOperator<LinkRule> wish) {
            this.pair = pair;
            this.change = wish;
        }
    }

    private final Links links;

    @GuardedBy("this")
    private final Map<Pair, List<Claim>> claims = new HashMap<>();

    public LinkClaims(Links links) {
        this.links = links;
    }

    Links links() {
        return links;
    }

    /** Applies a change to a link until it is released. */
    synchronized Claim claim(int from, int to, UnaryOperator<LinkRule> wish) {
        Claim claim = new Claim(new Pair(from, to), wish);
        List<Claim> ofLink = claims.computeIfAbsent(claim.pair, pair -> new ArrayList<>());
        ofLink.add(claim);
        try {
            apply(claim.pair, ofLink);
        } catch (RuntimeException failure) {
            ofLink.remove(claim);
            throw failure;
        }
        return claim;
    }

    /** Releases a claim. May be called twice. */
    synchronized void release(Claim claim) {
        List<Claim> ofLink = claims.getOrDefault(claim.pair, new ArrayList<>());
        if (ofLink.remove(claim)) {
            apply(claim.pair, ofLink);
        }
    }

    private void apply(Pair pair, List<Claim> ofLink) {
        LinkRule rule = LinkRule.NONE;
        for (Claim claim : ofLink) {
            rule = claim.change.apply(rule);
        }
        links.rule(pair.from, pair.to, rule);
    }
}
