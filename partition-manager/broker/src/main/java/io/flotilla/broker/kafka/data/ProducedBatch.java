package io.flotilla.broker.kafka.data;

import io.flotilla.protocol.error.ErrorCode;
import io.flotilla.protocol.error.Refused;
import io.flotilla.protocol.record.RecordBatch;
import io.flotilla.thirdparty.kafka.common.message.ProduceRequestData.PartitionProduceData;
import io.flotilla.thirdparty.kafka.common.record.internal.MemoryRecords;
import java.nio.ByteBuffer;

/** Finds the one batch in the records of a Produce request, as Kafka does: it ignores an incomplete batch at their end. */
final class ProducedBatch {
    private static final int LENGTH_AT = 8;
    private static final int LENGTH_END = 12;
    private static final int MAGIC_AT = 16;
    /** The length of an empty message in the oldest format. */
    private static final int LENGTH_MIN = 14;

    private static final int INCOMPLETE = -1;

    private ProducedBatch() {}

    /** Returns the records as they were sent, from position 0. */
    static ByteBuffer recordsOf(PartitionProduceData partition) {
        return partition.records() instanceof MemoryRecords records
                ? records.buffer().slice()
                : ByteBuffer.allocate(0);
    }

    /** @throws Refused INVALID_RECORD unless there is exactly one batch of magic 2; CORRUPT_BATCH if the bytes are no batch */
    static ByteBuffer in(ByteBuffer records) {
        int size = sizeAt(records, 0);
        if (size == INCOMPLETE) {
            throw invalid("the " + records.limit() + " bytes of records hold no complete batch; send one");
        }
        if (records.get(MAGIC_AT) != RecordBatch.MAGIC) {
            throw invalid(
                    "batch has magic " + records.get(MAGIC_AT) + "; use the format of Kafka 0.11 and later, magic 2");
        }
        if (sizeAt(records, size) != INCOMPLETE) {
            throw invalid("batch of " + size + " bytes is followed by another; send one batch for each partition");
        }
        return records.slice(0, size);
    }

    /** Returns whether the records begin with a transactional batch. */
    static boolean isTransactional(ByteBuffer records) {
        try {
            return RecordBatch.at(records, 0).isTransactional();
        } catch (Refused malformed) {
            return false;
        }
    }

    private static int sizeAt(ByteBuffer records, int position) {
        int available = records.limit() - position;
        if (available < LENGTH_END) {
            return INCOMPLETE;
        }
        int length = records.getInt(position + LENGTH_AT);
        byte magic = available > MAGIC_AT ? records.get(position + MAGIC_AT) : 0;
        if (length < LENGTH_MIN || magic < 0 || magic > RecordBatch.MAGIC) {
            throw new Refused(
                    ErrorCode.CORRUPT_BATCH,
                    "no batch begins at byte " + position + " of the records: length " + length + ", magic " + magic);
        }
        return length > available - LENGTH_END ? INCOMPLETE : LENGTH_END + length;
    }

    private static Refused invalid(String message) {
        return new Refused(ErrorCode.INVALID_RECORD, message);
    }
}
