package io.flotilla.client.mirror;

import io.flotilla.client.MirrorAdmin;
import io.flotilla.client.MirrorWriter;
import io.flotilla.protocol.record.LogRecord;
import io.flotilla.protocol.record.RecordHeader;
import io.flotilla.protocol.v1.GetMirrorTailResponse;
import io.flotilla.protocol.v1.ListMirrorsResponse;
import io.flotilla.protocol.v1.MirrorProgress;
import io.flotilla.protocol.v1.PositionedRecord;
import io.flotilla.protocol.v1.StoppedPartition;
import java.time.Duration;
import java.util.Optional;

/** Converts between the messages of mirrors and the client's types. */
final class WireMirrors {
    private WireMirrors() {}

    static MirrorAdmin.Status statusOf(ListMirrorsResponse response) {
        return new MirrorAdmin.Status(
                response.getTopicsList().stream()
                        .map(topic -> new MirrorAdmin.Topic(
                                topic.getTopic(),
                                topic.getSourceTopicId(),
                                durationOf(topic.getUnreportedFor()),
                                topic.hasProgress() ? Optional.of(progressOf(topic.getProgress())) : Optional.empty()))
                        .toList(),
                response.getProblemsList());
    }

    private static MirrorAdmin.Progress progressOf(MirrorProgress message) {
        return new MirrorAdmin.Progress(
                message.getSource(),
                message.getSourceOffsets(),
                message.getLagOffsets(),
                durationOf(message.getLag()),
                message.getCatchingUp(),
                message.getStoppedCount(),
                message.getStoppedPartitionsList().stream()
                        .map(stopped -> new MirrorAdmin.StoppedPartition(stopped.getPartition(), stopped.getReason()))
                        .toList(),
                message.hasTombstoneAgeMax()
                        ? Optional.of(durationOf(message.getTombstoneAgeMax()))
                        : Optional.empty());
    }

    static MirrorProgress messageOf(String topic, MirrorAdmin.Progress progress) {
        MirrorProgress.Builder message = MirrorProgress.newBuilder()
                .setTopic(topic)
                .setSource(progress.source())
                .setSourceOffsets(progress.sourceOffsets())
                .setLagOffsets(progress.lagOffsets())
                .setLag(messageOf(progress.lag()))
                .setCatchingUp(progress.catchingUp())
                .setStoppedCount(progress.stoppedCount());
        progress.stopped()
                .forEach(stopped -> message.addStoppedPartitions(StoppedPartition.newBuilder()
                        .setPartition(stopped.partition())
                        .setReason(stopped.reason())));
        progress.tombstoneAgeMax().map(WireMirrors::messageOf).ifPresent(message::setTombstoneAgeMax);
        return message.build();
    }

    static MirrorWriter.Tail tailOf(GetMirrorTailResponse message) {
        return new MirrorWriter.Tail(
                message.getLogStartOffset(),
                message.getEndOffset(),
                message.getGapOffset(),
                message.hasLastRecord() ? Optional.of(recordOf(message.getLastRecord())) : Optional.empty());
    }

    private static LogRecord recordOf(PositionedRecord message) {
        return new LogRecord(
                message.getOffset(),
                message.getTimestampMillis(),
                message.hasKey() ? message.getKey().toByteArray() : null,
                message.hasValue() ? message.getValue().toByteArray() : null,
                message.getHeadersList().stream()
                        .map(header -> new RecordHeader(
                                header.getKey(),
                                header.hasValue() ? header.getValue().toByteArray() : null))
                        .toList());
    }

    private static Duration durationOf(com.google.protobuf.Duration message) {
        return Duration.ofSeconds(message.getSeconds(), message.getNanos());
    }

    private static com.google.protobuf.Duration messageOf(Duration duration) {
        return com.google.protobuf.Duration.newBuilder()
                .setSeconds(duration.getSeconds())
                .setNanos(duration.getNano())
                .build();
    }
}
