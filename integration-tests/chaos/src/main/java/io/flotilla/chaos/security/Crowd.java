package io.flotilla.chaos.security;

import io.flotilla.chaos.history.Place;
import io.flotilla.chaos.port.Answer;
import io.flotilla.chaos.port.ClientKind;
import io.flotilla.chaos.port.ClientPort;
import io.flotilla.chaos.port.ProducerPort;
import io.flotilla.client.ClientSecurity;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.LongStream;

/**
 * In this part a broker is killed under many whole producers, half of them the SDK's and half Kafka's. Each has connections of its
 * own and a record under way, which the restarted broker is to acknowledge soon.
 */
final class Crowd {
    private static final int USERS = 20;
    private static final Duration RETURN_MAX = Duration.ofSeconds(10);

    private Crowd() {}

    static String run(Stage stage, int size) throws IOException {
        List<ClientSecurity> users = new ArrayList<>();
        for (int user = 0; user < USERS; user++) {
            users.add(stage.user("user-" + user));
        }
        stage.operate("acl grant * --produce crowd");
        Place place = stage.topic("crowd", 1).places().get(0);
        Queue<ClientPort> clients = new ConcurrentLinkedQueue<>();
        Queue<ProducerPort> producers = new ConcurrentLinkedQueue<>();
        try {
            List<Callable<Boolean>> arrivals = new ArrayList<>();
            for (int user = 0; user < USERS; user++) {
                int first = user;
                arrivals.add(() -> {
                    for (int number = first; number < size; number += USERS) {
                        ClientKind kind = number / USERS % 2 == first % 2 ? ClientKind.KAFKA : ClientKind.FLOTILLA;
                        ClientPort client = new Caller(stage, kind, users.get(first)).connect();
                        clients.add(client);
                        ProducerPort producer = client.producer(Flow.PRODUCER);
                        producers.add(producer);
                        send(producer, place).join();
                    }
                    return true;
                });
            }
            Stage.together(arrivals);
            return restart(stage, producers, place);
        } finally {
            clients.parallelStream().forEach(ClientPort::close);
        }
    }

    private static CompletableFuture<Long> send(ProducerPort producer, Place place) {
        return producer.send(place, new byte[0], new byte[1]).thenApply(Answer::get);
    }

    private static String restart(Stage stage, Queue<ProducerPort> producers, Place place) {
        stage.cluster.pause(1); // Kafka's producer would block in its send once it knows that the broker is gone
        List<CompletableFuture<Instant>> answers = producers.stream()
                .map(producer -> send(producer, place).thenApply(offset -> Instant.now()))
                .toList();
        stage.cluster.kill9(1);
        stage.cluster.start(1);
        Instant ready = Instant.now();
        long[] pids = {stage.cluster.pid(1), ProcessHandle.current().pid()};
        double[] before = LongStream.of(pids).mapToDouble(Crowd::cpuSeconds).toArray();
        double[] seconds = answers.stream()
                .mapToDouble(answer -> (double) Duration.between(ready, answer.join()).toMillis() / 1e3)
                .sorted()
                .toArray();
        double last = seconds[seconds.length - 1];
        System.out.printf(
                Locale.ROOT,
                "of %d producers of %d users half were served %.1f s after the broker was ready, and all after %.1f s;"
                        + " meanwhile it took %.1f s of processor time, and they took %.1f s%n",
                seconds.length,
                USERS,
                seconds[seconds.length / 2],
                last,
                cpuSeconds(pids[0]) - before[0],
                cpuSeconds(pids[1]) - before[1]);
        Stage.require(last <= (double) RETURN_MAX.toSeconds(), "that is more than " + RETURN_MAX.toSeconds() + " s");
        return String.format(Locale.ROOT, "crowd=%d crowd_seconds=%.1f", seconds.length, last);
    }

    private static double cpuSeconds(long pid) {
        return (double) ProcessHandle.of(pid).flatMap(process -> process.info().totalCpuDuration()).orElseThrow().toMillis() / 1e3;
    }
}
