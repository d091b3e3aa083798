package io.flotilla.broker.voter;

import java.io.IOException;

/** Thrown when the metadata leader does not accept this broker as a voter. The broker continues as a follower. */
final class NotAVoterException extends IOException {
    private static final long serialVersionUID = 1L;

    NotAVoterException(IOException refusal) {
        super(refusal.getMessage(), refusal);
    }
}
