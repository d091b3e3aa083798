"""Converts the messages of the mirror service."""

from __future__ import annotations

from flotilla.mirror_descriptions import MirrorProgress, MirrorStatus, MirrorTopic, StoppedPartition
from flotilla.v1 import mirror_service_pb2 as mirror


def status(wire: mirror.ListMirrorsResponse) -> MirrorStatus:
    return MirrorStatus(tuple(_topic(each) for each in wire.topics), tuple(wire.problems))


def _topic(wire: mirror.MirrorTopic) -> MirrorTopic:
    progress = _progress(wire.progress) if wire.HasField("progress") else None
    return MirrorTopic(wire.topic, wire.source_topic_id, wire.unreported_for.ToTimedelta(), progress)


def _progress(wire: mirror.MirrorProgress) -> MirrorProgress:
    return MirrorProgress(
        wire.source,
        wire.source_offsets,
        wire.lag_offsets,
        wire.lag.ToTimedelta(),
        wire.catching_up,
        wire.stopped_count,
        tuple(StoppedPartition(each.partition, each.reason) for each in wire.stopped_partitions),
        wire.tombstone_age_max.ToTimedelta() if wire.HasField("tombstone_age_max") else None,
    )
