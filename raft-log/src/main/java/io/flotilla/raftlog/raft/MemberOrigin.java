package io.flotilla.raftlog.raft;

/** What is known about the past of a member. It decides how the member votes while its log is empty (ADR 0006). */
public enum MemberOrigin {
    /** It has never existed before, so it cannot have acknowledged an entry. */
    NEW,
    /** It was created in a group that has had a leader, and may have existed before. */
    RECREATED,
    /** Neither is known, as for a new member that has been reopened. */
    UNKNOWN
}
