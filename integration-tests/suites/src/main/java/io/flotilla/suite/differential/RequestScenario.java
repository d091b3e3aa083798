package io.flotilla.suite.differential;

import java.io.IOException;

/** A fixed sequence of requests that build on each other. */
@FunctionalInterface
interface RequestScenario {
    void run(RecordingClient recordingClient) throws IOException;
}
