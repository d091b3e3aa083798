package io.flotilla.chaos.history;

/** A partition, by topic name and number. A history has it as {@code "orders-3"}. */
public record PartitionName(String topic, int partition) {
    @Override
    public String toString() {
        return topic + "-" + partition;
    }

    /** @throws IllegalArgumentException if the text does not end with a dash and a number */
    public static PartitionName parse(String text) {
        int dash = text.lastIndexOf('-');
        if (dash < 1) {
            throw new IllegalArgumentException("'" + text + "' names no partition; write topic-number");
        }
        return new PartitionName(text.substring(0, dash), Integer.parseInt(text.substring(dash + 1)));
    }
}
