package io.flotilla.simulation.year;

import io.flotilla.raftlog.clock.ClockFile;
import java.io.IOException;
import java.time.Duration;
import java.util.SplittableRandom;

/** A broker across its restarts. */
final class SimulatedBroker implements AutoCloseable {
    private final Timeline time;
    private final DurableState durable;
    private RunningBroker running;
    private int restarts;

    SimulatedBroker(Timeline time, DurableState durable) throws IOException {
        this.time = time;
        this.durable = durable;
        this.running = new RunningBroker(time, durable);
    }

    /** Returns the current process, which the next restart replaces. */
    RunningBroker running() {
        return running;
    }

    int restarts() {
        return restarts;
    }

    void restartGracefully(Duration outage) throws IOException {
        running.stop();
        startAfter(outage);
    }

    /** Saves the clock, as a broker does periodically, and cuts the power before the next save is due. */
    void cutPowerSoon(Duration outage, SplittableRandom random, Timeline.Action afterRestart) throws IOException {
        running.noteClock();
        time.after(Timeline.between(random, Duration.ZERO, ClockFile.INTERVAL), () -> {
            durable.cutPower(random);
            running.kill();
            time.allowDelay(ClockFile.INTERVAL);
            startAfter(outage);
            afterRestart.run();
        });
    }

    private void startAfter(Duration outage) throws IOException {
        time.passOutage(outage);
        running = new RunningBroker(time, durable);
        restarts++;
    }

    @Override
    public void close() throws IOException {
        running.kill();
    }
}
