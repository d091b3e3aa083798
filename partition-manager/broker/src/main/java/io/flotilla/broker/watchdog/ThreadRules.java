package io.flotilla.broker.watchdog;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Classifies a thread by its name and its stack, so that the pools of Ratis, gRPC and the JDK are covered too. Pure. */
final class ThreadRules {
    /** The threads without which a partition, a group or an admin request is not served. */
    static final List<Pattern> ESSENTIAL = Stream.of(
                    "broker-\\d+-(request|timer|access)-.*",
                    "kafka-\\d+-.*",
                    "grpc-.*-ELG-.*",
                    ".*-raft-(tasks|timer|work|notify|net|dial|log|sideload|votes|replies|lost|heartbeat)-\\d+",
                    "raft-elections-\\d+",
                    ".*-SegmentedRaftLogWorker.*",
                    "flotilla-flush-\\d+",
                    "metadata-(listeners|voters)",
                    "controller",
                    "leader-(reporter|work)",
                    "ForkJoinPool\\.commonPool-worker-\\d+|CompletableFutureDelayScheduler")
            .map(Pattern::compile)
            .toList();

    /** The methods under which any other thread is watched. */
    static final Set<String> TASKS = Set.of(
            "java.util.concurrent.ThreadPoolExecutor.runWorker",
            "io.flotilla.broker.disk.DiskMonitor.check",
            "io.flotilla.broker.voter.MetadataRole.step");

    /** The methods in which a thread waits for a task. */
    static final Set<String> IDLE = Set.of(
            "java.util.concurrent.ThreadPoolExecutor.getTask",
            "java.util.concurrent.ForkJoinPool.awaitWork",
            "sun.nio.ch.SelectorImpl.lockAndDoSelect",
            "org.apache.ratis.util.DataBlockingQueue.poll",
            "io.flotilla.raftlog.background.WorkerPool.monitor");

    /** Waits that have a deadline, and those for the write-ahead log, which can be full while peers are down. */
    static final Set<String> EXPECTED_WAITS = Set.of(
            "java.util.concurrent.CompletableFuture.timedGet",
            "java.util.concurrent.ExecutorCompletionService.poll",
            "java.util.concurrent.ThreadPoolExecutor.awaitTermination",
            "java.net.InetAddress.getAllByName",
            "io.flotilla.broker.peer.BlockingCalls.await",
            "io.flotilla.raftlog.raft.ratis.transport.TransportRpc.await",
            "io.flotilla.raftlog.raft.ratis.wal.Write.await",
            "io.flotilla.raftlog.raft.ratis.wal.Write.awaitEnd");

    /** The methods that can compute for long without allocating, as a codec does at a high level. */
    static final Set<String> COMPUTATIONS = Set.of("io.flotilla.protocol.record.BatchTranscoder.transcode");

    private static final List<String> FILE_CLASS_PREFIXES = List.of(
            "sun.nio.ch.FileChannelImpl",
            "sun.nio.fs.",
            "java.io.File",
            "java.io.RandomAccessFile",
            "org.rocksdb.",
            "io.flotilla.raftlog.io.");

    enum Activity {
        IDLE,
        EXPECTED_WAIT,
        FILE_IO,
        COMPUTATION,
        /** In {@code Thread.sleep}. An essential thread that stays there is polling for something that does not happen. */
        SLEEP,
        TASK
    }

    private ThreadRules() {}

    static boolean isEssential(String name) {
        return ESSENTIAL.stream().anyMatch(pattern -> pattern.matcher(name).matches());
    }

    static boolean runsTask(List<StackTraceElement> stack) {
        return stack.stream().map(ThreadRules::method).anyMatch(TASKS::contains);
    }

    /** @param stack the innermost frame first */
    static Activity activity(List<StackTraceElement> stack) {
        List<String> methods = stack.stream().map(ThreadRules::method).toList();
        // gRPC uses Netty's native transports if they are on the class path.
        if (methods.isEmpty()
                || methods.get(0).contains(".epollWait")
                || methods.stream().anyMatch(IDLE::contains)) {
            return Activity.IDLE;
        }
        if (methods.stream().anyMatch(EXPECTED_WAITS::contains)) {
            return Activity.EXPECTED_WAIT;
        }
        if (!methods.contains("java.io.PrintStream.write")
                && !methods.contains("java.io.PrintStream.flush")
                && methods.stream()
                        .anyMatch(method -> FILE_CLASS_PREFIXES.stream().anyMatch(method::startsWith))) {
            return Activity.FILE_IO;
        }
        if (methods.stream().anyMatch(COMPUTATIONS::contains)) {
            return Activity.COMPUTATION;
        }
        return methods.contains("java.lang.Thread.sleep") ? Activity.SLEEP : Activity.TASK;
    }

    private static String method(StackTraceElement frame) {
        return frame.getClassName() + "." + frame.getMethodName();
    }
}
