package io.flotilla.examples;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.flotilla.client.Consumer;
import io.flotilla.client.ConsumerRecord;
import io.flotilla.client.FlotillaClient;
import io.flotilla.client.Position;
import io.flotilla.client.ProducerRecord;
import io.flotilla.client.TopicPartition;
import io.flotilla.protocol.error.EndOffsetMismatch;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Bank accounts by event sourcing: the topic {@code account-events} is the only store, and the balances are computed from it.
 *
 * <p>Each line of stdin is a command: {@code deposit ACCOUNT AMOUNT}, {@code withdraw ACCOUNT AMOUNT} or {@code balance ACCOUNT}.
 * The program reads the partition to its end, decides, and appends the event on the condition that the partition still ends there.
 * If another instance was faster, it reads the new events and decides again. No account is overdrawn, however many instances run.
 *
 * <p><b>After a restart</b> or a crash, the program reads all events again, so the topic needs {@code retention.ms=-1}. A command
 * whose result was not printed took effect either once or not at all. To repeat such a command safely, give each command an id,
 * store it in the event, and skip the ids that the partition has.
 */
public final class Accounts {
    private static final TopicPartition EVENTS = new TopicPartition("account-events", 0);
    private static final Duration POLL = Duration.ofSeconds(1);

    private final FlotillaClient client;
    private final Consumer consumer;

    /** As of the consumer's position. */
    private final Map<String, Long> balances = new HashMap<>();

    private Accounts(FlotillaClient client, Consumer consumer) {
        this.client = client;
        this.consumer = consumer;
        // Not the beginning: if events were deleted, failing is better than a wrong balance.
        consumer.assign(List.of(EVENTS), Position.offset(0));
    }

    public static void main(String[] arguments) {
        if (arguments.length != 1) {
            System.err.println("usage: accounts HOST:PORT,…; the topic account-events must exist");
            System.exit(2);
        }
        try (FlotillaClient client = FlotillaClient.connect(arguments[0]);
                Consumer consumer = client.consumer()) {
            Accounts accounts = new Accounts(client, consumer);
            new BufferedReader(new InputStreamReader(System.in, UTF_8))
                    .lines()
                    .forEachOrdered(command -> System.out.println(accounts.execute(command)));
        }
    }

    /** Returns the outcome, the account and its balance. */
    private String execute(String command) {
        String[] words = command.strip().split("\\s+", -1);
        if (words.length == 2 && words[0].equals("balance")) {
            readTo(endOffset());
            return "balance " + words[1] + " " + balances.getOrDefault(words[1], 0L);
        }
        if (words.length == 3 && words[0].matches("deposit|withdraw") && words[2].matches("[1-9][0-9]{0,8}")) {
            return change(words[1], (words[0].equals("deposit") ? "deposited " : "withdrawn ") + words[2]);
        }
        return "invalid: write deposit ACCOUNT AMOUNT, withdraw ACCOUNT AMOUNT or balance ACCOUNT";
    }

    private String change(String account, String event) {
        ProducerRecord record = ProducerRecord.of(EVENTS, account.getBytes(UTF_8), event.getBytes(UTF_8));
        long end = endOffset();
        while (true) { // an append fails only because another one succeeded
            readTo(end);
            long before = balances.getOrDefault(account, 0L);
            long after = before + amountOf(event);
            if (after < 0) {
                return "rejected " + account + " " + before;
            }
            try {
                client.appendAt(EVENTS, consumer.position(EVENTS), List.of(record));
                return "accepted " + account + " " + after; // the event is applied when it is read, like any other
            } catch (EndOffsetMismatch mismatch) {
                end = mismatch.endOffset();
            }
        }
    }

    private long endOffset() {
        return requireNonNull(consumer.endOffsets(List.of(EVENTS)).get(EVENTS));
    }

    /** Applies the events before this offset, and perhaps later ones. */
    private void readTo(long end) {
        while (consumer.position(EVENTS) < end) {
            for (ConsumerRecord record : consumer.poll(POLL)) {
                String account = new String(requireNonNull(record.key()), UTF_8);
                balances.merge(account, amountOf(new String(requireNonNull(record.value()), UTF_8)), Long::sum);
            }
        }
    }

    /** Returns the change of the balance, which is negative for a withdrawal. */
    private static long amountOf(String event) {
        String[] words = event.split(" ", 2);
        return switch (words[0]) {
            case "deposited" -> Long.parseLong(words[1]);
            case "withdrawn" -> -Long.parseLong(words[1]);
            default -> throw new IllegalStateException("unknown event '" + event + "'");
        };
    }
}
