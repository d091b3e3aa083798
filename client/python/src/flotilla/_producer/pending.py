"""Records that travel together, from the first that was added to the answer for all; and what a failed send says."""

from __future__ import annotations

import asyncio
from typing import Any, NamedTuple, Protocol

from flotilla._producer.window import ProducerIdentity
from flotilla._record.batch import HEADER_BYTES, RecordBatch
from flotilla._record.builder import BatchBuilder
from flotilla._record.compression import Compression
from flotilla._record.records import LogRecord
from flotilla._transport.failure import refusal
from flotilla.errors import ErrorCode, LogException, Refused
from flotilla.types import ProducerRecord, RecordMetadata, TopicPartition

NOT_APPENDED = "not_appended"
UNKNOWN = "unknown"
_OUTCOME = "outcome"


def failed_send(code: ErrorCode, message: str, outcome: str, cause: LogException | None = None) -> LogException:
    """The error of a record, with the detail `outcome`: whether it may be stored."""
    details = dict(cause.details if cause else {})
    details[_OUTCOME] = outcome
    sentence = "may be" if outcome == UNKNOWN else "is not"
    failure = refusal(code, f"{message} (the record {sentence} stored)", details)
    failure.__cause__ = cause
    return failure


def outcome_of(unknown: bool) -> str:
    return UNKNOWN if unknown else NOT_APPENDED


class Delivery(Protocol):
    """What both asyncio's futures and those of threads offer."""

    def done(self) -> bool: ...

    def set_result(self, result: RecordMetadata, /) -> None: ...

    def set_exception(self, exception: Any, /) -> None: ...


class _Sender(NamedTuple):
    """Who waits for a record, and what it took of the buffer's budget."""

    delivery: Delivery
    timestamp_millis: int
    budget_bytes: int


class PendingBatch:
    """Confined to its event loop."""

    def __init__(self, compression: Compression, bytes_max: int, created_at: float) -> None:
        self._compression = compression
        self._builder = BatchBuilder(compression, bytes_max)
        self.created_at = created_at
        self.settled: asyncio.Future[None] = asyncio.get_running_loop().create_future()
        """Completes, always normally, once every record's delivery has."""
        self._senders: list[_Sender] = []
        self.bytes = b""
        """What `number` made."""

    def try_append(self, record: ProducerRecord, timestamp_millis: int, budget_bytes: int, delivery: Delivery) -> bool:
        """False if the batch has no room for the record. Raises Refused RECORD_TOO_LARGE if an empty one had none."""
        if not self._builder.try_append(timestamp_millis, record.key, record.value, record.headers):
            return False
        self._senders.append(_Sender(delivery, timestamp_millis, budget_bytes))
        return True

    def cut(self, bytes_max: int) -> list[PendingBatch]:
        """Puts the records of a numbered batch, which must not be stored, into batches of at most `bytes_max` bytes, in
        order. One that alone is larger gets a batch of its own: compressed it may fit. This batch is settled when all of
        them are."""
        # At most half, so that it gets somewhere whatever the broker has said.
        bound = max(HEADER_BYTES, min(bytes_max, self.estimated_bytes // 2))
        pieces: list[PendingBatch] = []
        for record, sender in zip(RecordBatch.at(self.bytes, 0).records(), self._senders):
            if pieces and pieces[-1]._take(record, sender):
                continue
            try:
                pieces.append(PendingBatch(self._compression, bound, self.created_at))
                pieces[-1]._take(record, sender)
            except Refused as larger:
                alone = int(larger.details["size_bytes"])
                pieces[-1] = PendingBatch(self._compression, alone, self.created_at)
                pieces[-1]._take(record, sender)
        asyncio.gather(*(piece.settled for piece in pieces)).add_done_callback(lambda _: self._settle())
        return pieces

    def _take(self, record: LogRecord, sender: _Sender) -> bool:
        if not self._builder.try_append(sender.timestamp_millis, record.key, record.value, record.headers):
            return False
        self._senders.append(sender)
        return True

    @property
    def budget_bytes(self) -> int:
        """Bytes of the buffer's budget to give back when the batch is settled."""
        return sum(sender.budget_bytes for sender in self._senders)

    @property
    def estimated_bytes(self) -> int:
        return self._builder.estimated_bytes

    @property
    def record_count(self) -> int:
        return self._builder.record_count

    def number(self, identity: ProducerIdentity, base_sequence: int) -> None:
        """Encodes the batch; the same bytes then go out with each attempt under this identity."""
        self.bytes = self._builder.build(identity.producer_id, identity.producer_epoch, base_sequence, identity.transactional)

    def acknowledge(
        self, partition: TopicPartition, base_offset: int, leader_epoch: int, duplicate: bool, log_append_time: int | None
    ) -> None:
        for offset, (delivery, timestamp, _) in enumerate(self._senders, base_offset):
            if not delivery.done():  # its sender may have given up waiting
                stored = timestamp if log_append_time is None else log_append_time
                delivery.set_result(RecordMetadata(partition, offset, stored, leader_epoch, duplicate))
        self._settle()

    def fail(self, failure: LogException) -> None:
        for sender in self._senders:
            if not sender.delivery.done():
                sender.delivery.set_exception(failure)
        self._settle()

    def _settle(self) -> None:
        if not self.settled.done():
            self.settled.set_result(None)
