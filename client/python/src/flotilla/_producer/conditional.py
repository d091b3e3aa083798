"""Conditional appends. Each is one batch at sequence 0 of a producer epoch of its own, so the partition recognizes the retry of an
append that succeeded, and an append that failed or was canceled affects no later one."""

from __future__ import annotations

import time
from collections.abc import Iterable

from flotilla._arguments import checks
from flotilla._metadata.leader_calls import LeaderCalls
from flotilla._producer.window import ProducerIdentity
from flotilla._record.builder import BatchBuilder
from flotilla._record.compression import Compression
from flotilla._transport import methods
from flotilla._transport.calls import BrokerCalls
from flotilla.errors import ErrorCode, LogException, Refused
from flotilla.settings import ClientSettings
from flotilla.types import ProducerRecord, TopicPartition
from flotilla.v1 import producer_service_pb2 as producer

_BATCH_BYTES_MAX = 16 << 20
_REQUEST_OVERHEAD_BYTES_MAX = 1024
_EPOCH_MAX = (1 << 15) - 1


class ConditionalAppender:
    """Confined to its event loop. Concurrent appends use different producer ids, because a later epoch fences an earlier one."""

    def __init__(self, settings: ClientSettings, calls: BrokerCalls, leaders: LeaderCalls) -> None:
        self._timeout = settings.request_timeout
        # gRPC rejects a larger message with the status of an overloaded broker, which would be retried.
        self._batch_bytes_max = min(_BATCH_BYTES_MAX, settings.message_bytes_max - _REQUEST_OVERHEAD_BYTES_MAX)
        self._calls = calls
        self._leaders = leaders
        self._idle: list[ProducerIdentity] = []
        """The ids that no append uses, with their next epochs. There are no more than there have been concurrent appends."""

    async def append_at(self, partition: TopicPartition, expected_end_offset: int, records: Iterable[ProducerRecord]) -> int:
        """As `FlotillaClient.append_at`."""
        batch = self._batch_of(partition, records)
        identity = self._idle.pop() if self._idle else await self._allocate()
        try:
            conditional = producer.ConditionalBatch(
                expected_end_offset=expected_end_offset, record_batch=batch.build(identity.producer_id, identity.producer_epoch, 0)
            )
            response = await self._leaders.ask(
                partition, methods.APPEND, lambda named: producer.AppendRequest(partition=named, conditional=conditional), self._timeout
            )
        except LogException as failure:
            # An older broker does not see the payload, and says that there is none.
            if failure.code is ErrorCode.INVALID_REQUEST and "neither records nor" in failure.message:
                message = "the broker's release has no conditional append; upgrade the brokers to 0.4.0 or later"
                raise Refused(ErrorCode.UNSUPPORTED_VERSION, message, failure.details) from failure
            raise
        finally:
            # Also after a timeout or a cancellation: the batch may be stored, so its epoch is never used again.
            if identity.producer_epoch < _EPOCH_MAX:
                self._idle.append(ProducerIdentity(identity.producer_id, identity.producer_epoch + 1))
        return response.ack.last_offset + 1

    def _batch_of(self, partition: TopicPartition, records: Iterable[ProducerRecord]) -> BatchBuilder:
        if not isinstance(records, Iterable):
            raise checks.wrong_type("records", records, "a list of ProducerRecords")
        batch = BatchBuilder(Compression.LZ4, self._batch_bytes_max)
        now_millis = time.time_ns() // 1_000_000
        for record in records:
            checks.of_type("one of records", record, ProducerRecord, "a ProducerRecord")
            if record.topic != partition.topic or record.partition not in (None, partition.partition):
                raise ValueError(f"{record!r} is not for {partition}")
            timestamp_millis = now_millis if record.timestamp_millis is None else record.timestamp_millis
            if not batch.try_append(timestamp_millis, record.key, record.value, record.headers):
                raise Refused(
                    ErrorCode.RECORD_TOO_LARGE,
                    f"only {batch.record_count} of the records fit one batch of {self._batch_bytes_max} bytes; append fewer at a time",
                )
        if batch.record_count == 0:
            raise ValueError("records is empty; a conditional append needs at least one record")
        return batch

    async def _allocate(self) -> ProducerIdentity:
        response = await self._calls.at_any(methods.INIT_PRODUCER, producer.InitProducerRequest(), self._timeout)
        return ProducerIdentity(response.producer_id, response.producer_epoch)
