package io.flotilla.chaos.suite;

import io.flotilla.chaos.fault.FaultException;
import io.flotilla.chaos.run.Stage;
import io.flotilla.chaos.run.Story;
import io.flotilla.chaos.workload.Scene;
import io.flotilla.chaos.workload.Topic;
import io.flotilla.chaos.workload.Workload;
import io.flotilla.protocol.error.LogException;
import java.io.IOException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This story ends with a remark where another one breaks off, so that what has happened until then is read and judged. */
record StoryToItsEnd(Story story) implements Story {
    private static final Logger LOG = LoggerFactory.getLogger(StoryToItsEnd.class);

    @Override
    public List<Topic> topics() {
        return story.topics();
    }

    @Override
    public List<Workload> start(Scene scene) {
        return story.start(scene);
    }

    @Override
    public void play(Stage stage) throws IOException {
        try {
            story.play(stage);
        } catch (FaultException | IllegalStateException | LogException failure) {
            LOG.warn("the story of the run broke off", failure);
            System.out.println("the story broke off; the last reads follow, which may take minutes");
            stage.remark("the story broke off: " + failure.getMessage());
        }
    }
}
