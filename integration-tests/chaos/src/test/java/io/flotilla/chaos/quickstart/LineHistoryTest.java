package io.flotilla.chaos.quickstart;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.chaos.check.core.CheckId;
import io.flotilla.client.ConsumerRecord;
import io.flotilla.client.ProducerRecord;
import io.flotilla.client.TopicPartition;
import io.flotilla.protocol.record.KeyHash;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every test begins with two lines of one key sent, and the first of them acknowledged at offset 0. */
final class LineHistoryTest {
    private static final byte[] KEY = "key".getBytes(UTF_8);
    private static final int PARTITION = KeyHash.partitionOf(KEY, Demonstration.PARTITIONS);

    private final LineHistory history;
    private final ProducerRecord first;
    private final ProducerRecord second;

    LineHistoryTest(@TempDir Path directory) {
        history = LineHistory.open(directory, 2);
        first = history.sending(KEY, "first".getBytes(UTF_8));
        second = history.sending(KEY, "second".getBytes(UTF_8));
        history.acknowledgedAt(0, 0);
    }

    @AfterEach
    void closeHistory() {
        history.close();
    }

    @Test
    void shouldPassLinesThatAreReadAsTheyWereSent() {
        history.acknowledgedAt(1, 1);

        assertThat(checkLogOf(first, second).passed()).isTrue();
    }

    @Test
    void shouldNotPassALineThatWasNotAcknowledged() {
        history.failed(1, new IllegalStateException("closed"));

        assertThat(checkLogOf(first, second).passed()).isFalse();
    }

    @Test
    void shouldFindAChangedLine() {
        history.acknowledgedAt(1, 1);

        LineHistory.Tally tally = checkLogOf(first, foreign().withHeaders(second.headers()));

        assertThat(tally.changed()).isEqualTo(1);
        assertThat(tally.passed()).isFalse();
    }

    @Test
    void shouldFindLinesThatAreMissingDuplicatedOrNeverSent() {
        history.acknowledgedAt(1, 3);

        LineHistory.Tally tally = checkLogOf(first, first, foreign());

        assertThat(tally.checkReport().violated()).containsOnly(CheckId.C1, CheckId.C2, CheckId.C4);
        assertThat(tally.passed()).isFalse();
    }

    private static ProducerRecord foreign() {
        return ProducerRecord.of(Demonstration.TOPIC, KEY, "other".getBytes(UTF_8));
    }

    private LineHistory.Tally checkLogOf(ProducerRecord... log) {
        var partition = new TopicPartition(Demonstration.TOPIC, PARTITION);
        for (int offset = 0; offset < log.length; offset++) {
            ProducerRecord sent = log[offset];
            history.read(List.of(new ConsumerRecord(partition, offset, 0, sent.key(), sent.value(), sent.headers())));
        }
        history.readTo(PARTITION, log.length);
        return history.check();
    }
}
