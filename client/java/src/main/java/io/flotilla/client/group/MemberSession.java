package io.flotilla.client.group;

/**
 * One session of a group member, from joining until it leaves or expires.
 *
 * <p>Pure; confined to the {@link Membership}'s lock. Times are {@link io.flotilla.protocol.time.LeaseClock} values,
 * which include the time that the machine was suspended.
 */
final class MemberSession {
    private final int number;
    private final String memberId;
    private final String previousMemberId;
    private int memberEpoch;
    private int acknowledged;

    /**
     * The send time of the last acknowledged heartbeat. The coordinator counts the session timeout from then or later.
     */
    private long renewedNanos;

    private Assignment newest = Assignment.NONE;

    /** Creates a consumer's first session, with number 0. */
    MemberSession(String memberId, long nowNanos) {
        this(0, memberId, "", nowNanos);
    }

    private MemberSession(int number, String memberId, String previousMemberId, long nowNanos) {
        this.number = number;
        this.memberId = memberId;
        this.previousMemberId = previousMemberId;
        this.renewedNanos = nowNanos;
    }

    /** Returns the session that follows this one. */
    MemberSession next(String newMemberId, long nowNanos) {
        return new MemberSession(number + 1, newMemberId, memberEpoch > 0 ? memberId : previousMemberId, nowNanos);
    }

    int number() {
        return number;
    }

    String memberId() {
        return memberId;
    }

    /** Returns the id of the last earlier session that a coordinator confirmed; empty if there is none. */
    String previousMemberId() {
        return previousMemberId;
    }

    /** Returns the newest epoch from the coordinator; 0 until it has confirmed the membership. */
    int memberEpoch() {
        return memberEpoch;
    }

    /** Returns the version of the newest applied assignment; 0 for none. */
    int acknowledged() {
        return acknowledged;
    }

    /** Returns the newest assignment. */
    Assignment assignment() {
        return newest;
    }

    /**
     * Records that the coordinator has accepted the member, or its new stream.
     *
     * @param sentNanos when the request was sent
     */
    void confirmed(int epoch, long sentNanos) {
        memberEpoch = Math.max(memberEpoch, epoch);
        renewedNanos = sentNanos;
    }

    /**
     * Records a heartbeat response.
     *
     * @param sentNanos when the heartbeat was sent
     */
    void heartbeatAcknowledged(long sentNanos) {
        renewedNanos = sentNanos;
    }

    void assigned(Assignment assignment) {
        memberEpoch = Math.max(memberEpoch, assignment.memberEpoch());
        newest = assignment;
    }

    /** Records that an assignment was applied. Returns false if it, or a newer one, was already recorded. */
    boolean acknowledge(int version) {
        if (version <= acknowledged) {
            return false;
        }
        acknowledged = version;
        return true;
    }

    /** Returns whether the coordinator may have removed the member because its session timed out. */
    boolean isExpired(long nowNanos, long sessionTimeoutNanos) {
        return memberEpoch > 0 && nowNanos - renewedNanos > sessionTimeoutNanos;
    }
}
