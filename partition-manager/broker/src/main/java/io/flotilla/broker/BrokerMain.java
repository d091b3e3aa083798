package io.flotilla.broker;

import java.util.function.IntSupplier;
import org.slf4j.bridge.SLF4JBridgeHandler;
import picocli.CommandLine;

/** The entry point of a broker process: {@code start --config FILE --set key=value}. */
public final class BrokerMain {
    private BrokerMain() {}

    /**
     * Exits with 0 after a graceful shutdown; 1 if the broker could not start, stopped after a fatal error or could not close its
     * storage; 2 for wrong usage or an invalid setting; 6 if the data directory belongs to another broker; 10 if the
     * watchdog has stopped it.
     */
    public static void main(String[] arguments) {
        bridgeLogging();
        runToTheEnd(() -> new CommandLine(new BrokerCommand()).execute(arguments));
    }

    /**
     * Exits with the command's exit code, or with 1 after an unexpected error. Otherwise the remaining threads would keep an idle
     * process alive.
     */
    public static void runToTheEnd(IntSupplier command) {
        try {
            System.exit(command.getAsInt());
        } catch (Throwable fatal) { // the outermost frame of the process
            fatal.printStackTrace();
            System.err.print(StartFailure.of(fatal).text("the process cannot continue"));
            Runtime.getRuntime().halt(BrokerCommand.FAILED); // shutdown hooks may need what is broken
        }
    }

    /** Routes java.util.logging, which gRPC uses, to SLF4J. Otherwise its lines would go to stderr in another format. */
    public static void bridgeLogging() {
        SLF4JBridgeHandler.removeHandlersForRootLogger();
        SLF4JBridgeHandler.install();
    }
}
