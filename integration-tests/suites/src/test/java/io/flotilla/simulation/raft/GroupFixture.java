package io.flotilla.simulation.raft;

import io.flotilla.raftlog.raft.GroupId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** The base of tests of one group. It closes the cluster after each test, which checks the group's safety. */
@SuppressWarnings("NullAway.Init") // by JUnit and by start
public abstract class GroupFixture {
    @TempDir
    protected Path directory;

    protected SimulatedCluster cluster;
    protected SimulatedGroup group;

    protected final void start(SimulatedCluster stopped) throws IOException {
        cluster = stopped;
        cluster.start(1, 2, 3);
        group = cluster.create(new GroupId(new UUID(1, 1)));
    }

    @AfterEach
    protected final void closeCluster() throws IOException {
        cluster.close();
    }
}
