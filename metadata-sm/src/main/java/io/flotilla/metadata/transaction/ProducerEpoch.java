package io.flotilla.metadata.transaction;

/** One incarnation of a transactional producer. A higher epoch fences the lower ones. */
public record ProducerEpoch(long producerId, short epoch) {
    public static final ProducerEpoch NONE = new ProducerEpoch(-1, (short) -1);

    /** Returns whether the next epoch is the last one, which only markers may have, so that the producer needs another id. */
    public boolean isExhausted() {
        return epoch >= Short.MAX_VALUE - 1;
    }

    ProducerEpoch next() {
        return new ProducerEpoch(producerId, (short) Math.min(Short.MAX_VALUE, epoch + 1));
    }

    @Override
    public String toString() {
        return "producer " + producerId + " with epoch " + epoch;
    }
}
