package io.flotilla.broker.formation;

import io.flotilla.broker.identity.Membership;

/** The next step of a broker that has no cluster. */
sealed interface FormationDecision {
    /** Poll again, because a required seed has not responded. */
    record Wait(String reason) implements FormationDecision {}

    /** Poll again and log an error, because only an operator can resolve this. */
    record Blocked(String reason) implements FormationDecision {}

    /** Join this cluster: an existing one, or the one that all seeds are forming now. */
    record Join(Membership membership, boolean formed) implements FormationDecision {}
}
