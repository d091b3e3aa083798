package io.flotilla.broker;

import io.flotilla.broker.config.BrokerConfig;
import io.flotilla.broker.config.ConfigException;
import io.flotilla.broker.config.ConfigSources;
import io.flotilla.broker.config.InsecureListenerException;
import io.flotilla.broker.logging.NonBlockingAppender;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The {@code broker} command. {@code broker start} runs one broker until it is signaled to stop. */
@Command(
        name = "broker",
        description = "Runs a broker.",
        mixinStandardHelpOptions = true,
        subcommands = BrokerCommand.Start.class)
public final class BrokerCommand {
    static final int STOPPED_GRACEFULLY = 0;
    static final int FAILED = 1;
    static final int WRONG_SETTING = 2;

    /** Exit code for a data directory that belongs to another broker or cluster. */
    static final int DIRECTORY_CONFLICT = 6;

    /** {@code broker start}. */
    @Command(
            name = "start",
            description = "Starts a broker. SIGTERM or SIGINT shuts it down gracefully.",
            mixinStandardHelpOptions = true)
    static final class Start implements Callable<Integer> {
        private static final Logger LOG = LoggerFactory.getLogger(Start.class);

        @Option(names = "--config", paramLabel = "FILE", description = "Properties file with the broker's settings.")
        private @Nullable Path file;

        @Option(
                names = "--set",
                paramLabel = "KEY=VALUE",
                description = "One setting. It overrides the environment (FLOTILLA_KEY), which overrides the file.")
        private Map<String, String> settings = new LinkedHashMap<>();

        @Option(
                names = "--print-config",
                description = "Prints every setting with its value and origin, or its default, and exits.")
        private boolean printConfig;

        @Spec
        @SuppressWarnings("NullAway.Init") // set by picocli before call
        private CommandSpec spec;

        private final AtomicInteger exitCode = new AtomicInteger(STOPPED_GRACEFULLY);
        private volatile boolean stopping;

        @Override
        public Integer call() throws InterruptedException {
            Optional<Path> source = Optional.ofNullable(file);
            BrokerConfig config;
            try {
                if (printConfig) {
                    return printConfig(source);
                }
                ConfigSources.Loaded loaded = ConfigSources.load(source, System.getenv(), settings);
                loaded.warnings().forEach(LOG::warn);
                config = loaded.config();
            } catch (ConfigException wrong) {
                return report(wrong, WRONG_SETTING);
            }
            if (config.disk().stallTimeout().isPresent()) {
                NonBlockingAppender.install();
            }
            CompletableFuture<Object> lostThread = new CompletableFuture<>();
            Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> {
                LOG.error("thread '{}' has ended", thread.getName(), failure);
                if (failure instanceof Error) { // startup may be waiting for that thread
                    lostThread.completeExceptionally(failure);
                }
            });
            try (Broker broker = Broker.start(config, this::halt)) {
                Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(broker), "broker-stop"));
                return run(broker, lostThread);
            } catch (IOException | RuntimeException | Error failure) { // every failure must be reported
                return report(failure, codeOf(failure));
            }
        }

        private int run(Broker broker, CompletableFuture<Object> lostThread) throws InterruptedException {
            try {
                CompletableFuture.anyOf(broker.ready(), lostThread).join();
            } catch (CompletionException notReady) { // reported before closing, which may take long
                if (stopping) {
                    return STOPPED_GRACEFULLY;
                }
                Throwable failure = Objects.requireNonNullElse(notReady.getCause(), notReady);
                return report(failure, codeOf(failure));
            }
            broker.awaitClosed();
            return STOPPED_GRACEFULLY;
        }

        private static int codeOf(Throwable failure) {
            if (failure instanceof InsecureListenerException) {
                return WRONG_SETTING;
            }
            return failure instanceof ConfigException ? DIRECTORY_CONFLICT : FAILED;
        }

        private int report(Throwable failure, int code) {
            exitCode.set(code);
            StartFailure explained = StartFailure.of(failure);
            if (explained.expected()) {
                LOG.debug("could not start", failure);
            } else {
                LOG.error("could not start", failure);
            }
            print(explained.text("cannot start the broker"));
            return code;
        }

        private void print(String failure) {
            PrintWriter err = spec.commandLine().getErr();
            err.print(failure);
            err.flush(); // exiting does not flush
        }

        /** Halts at once: a graceful shutdown would need the disk, and a broker that keeps running might still vote. */
        private void halt(Broker broker, Throwable reason) {
            LOG.error("broker stops by itself node={}", broker.nodeId(), reason);
            print(StartFailure.of(reason).text("the broker stops by itself"));
            Runtime.getRuntime().halt(FAILED);
        }

        /** The shutdown hook. Without halt the process would exit with the signal's code, 143, even after a graceful shutdown. */
        private void stop(Broker broker) {
            stopping = true;
            broker.close();
            broker.closeFailure().ifPresent(failure -> {
                print(StartFailure.of(failure).text("the broker stopped, but could not close its storage"));
                exitCode.compareAndSet(STOPPED_GRACEFULLY, FAILED);
            });
            Runtime.getRuntime().halt(exitCode.get());
        }

        /** Prints all settings, and validates them if any were given. */
        private int printConfig(Optional<Path> source) {
            PrintWriter out = spec.commandLine().getOut();
            out.print(ConfigSources.show(source, System.getenv(), settings));
            out.flush();
            if (source.isPresent() || !settings.isEmpty()) {
                ConfigSources.load(source, System.getenv(), settings);
            }
            return STOPPED_GRACEFULLY;
        }
    }
}
