package io.flotilla.cluster;

import java.util.List;

/** Determines each broker's address and the network namespace in which its process runs. */
public interface Placement {
    /** Places all brokers on the loopback address. */
    Placement LOOPBACK = new Placement() {
        @Override
        public String host(int id) {
            return "127.0.0.1";
        }

        @Override
        public List<String> launcher(int id) {
            return List.of();
        }
    };

    /** Returns the address on which a broker listens. This JVM and the other brokers must be able to reach it. */
    String host(int id);

    /**
     * Returns a prefix for the command that starts a broker. It must exec the command, so that the broker keeps the
     * process id.
     */
    List<String> launcher(int id);
}
