"""One partition's batches between the send and their answer: in the accumulator, in the window, or handed back by it.
Every batch that leaves is settled, once. Time is passed in."""

from __future__ import annotations

import logging
from collections import deque
from collections.abc import Callable

from flotilla._producer.accumulator import Accumulator
from flotilla._producer.pending import NOT_APPENDED, PendingBatch, failed_send, outcome_of
from flotilla._producer.window import InFlightWindow, Verdict
from flotilla._transport.failure import fault
from flotilla.errors import ErrorCode, LogException
from flotilla.settings import ProducerSettings
from flotilla.types import TopicPartition

_LOG = logging.getLogger("flotilla.producer")

_IDLE_SECONDS_MAX = 30 * 60.0
"""An identity that was not used for so long is given up. The partition may forget it after an hour, and could not tell then
whether it has a batch whose first attempt was lost with its stream."""


class Outbox:
    """`settled` takes each batch right before its deliveries complete, and whether it is stored."""

    def __init__(
        self,
        partition: TopicPartition,
        accumulator: Accumulator,
        settings: ProducerSettings,
        settled: Callable[[PendingBatch, bool], None],
    ) -> None:
        self._partition = partition
        self._accumulator = accumulator
        self.window: InFlightWindow[PendingBatch] = InFlightWindow(settings.in_flight_batches)
        """What has a sequence."""
        self._delivery_timeout = settings.delivery_timeout
        self._settled = settled
        self._handed_back: deque[PendingBatch] = deque()
        """Batches that lost their sequence with an identity given up; they go before the accumulator's."""
        self._numbered_at = 0.0
        self._last_refusal: LogException | None = None
        """The newest answer, if it was a refusal: why a batch that expires did not get further."""

    def lacks_identity(self, now: float) -> bool:
        """Whether a batch could go now if there were an identity to number it."""
        return self.window.needs_identity and self._has_ready(now)

    def fill(self, now: float, lease_now: float) -> None:
        """Numbers what may go, as far as the window has room. `lease_now` is of the leases' clock, as partitions forget
        producers while this machine sleeps."""
        if self.window.next_sequence > 0 and lease_now - self._numbered_at > _IDLE_SECONDS_MAX:
            self.window.retire()
        while self.window.has_room:
            batch = self._handed_back.popleft() if self._handed_back else self._accumulator.poll_ready(now)
            if batch is None:
                return
            try:
                batch.number(self.window.identity, self.window.next_sequence)
            except LogException as unencodable:  # as one whose codec is not installed any more
                self._fail(batch, self._because(unencodable, NOT_APPENDED))
                continue
            except Exception as bug:  # nobody else has the batch any more, and its senders wait
                self._fail(batch, self._because(fault(bug), NOT_APPENDED))
                continue
            if len(batch.bytes) > self._accumulator.limit.bytes_max and batch.record_count > 1:
                self._take_back(batch.cut(self._accumulator.limit.bytes_max))  # the limit was lowered meanwhile
                continue
            self.window.add(batch, batch.record_count)
            self._numbered_at = lease_now

    def has_work(self, now: float) -> bool:
        """Whether anything waits to be sent or answered."""
        return not self.window.is_empty or self._has_ready(now)

    def _has_ready(self, now: float) -> bool:
        ready_at = self._accumulator.next_ready_at()
        return bool(self._handed_back) or (ready_at is not None and ready_at <= now)

    def next_deadline(self, now: float) -> float | None:
        """When a batch has lingered or expires next; None if none will."""
        deadlines = []
        ready_at = self._accumulator.next_ready_at()
        if ready_at is not None and ready_at > now and (self.window.needs_identity or self.window.has_room):
            # What is ready already waits for an answer or for a pause to end, not for the clock.
            deadlines.append(ready_at)
        oldest_at = self._accumulator.oldest_at()
        if oldest_at is not None:
            deadlines.append(oldest_at + self._delivery_timeout)
        for oldest in (self.window.oldest(), self._handed_back[0] if self._handed_back else None):
            if oldest is not None:
                deadlines.append(oldest.created_at + self._delivery_timeout)
        return min(deadlines, default=None)

    def acknowledged(
        self, correlation_id: int, base_offset: int, leader_epoch: int, duplicate: bool, log_append_time: int | None
    ) -> None:
        self._last_refusal = None
        batch = self.window.acknowledged(correlation_id)
        if batch is not None:
            self._settled(batch, True)
            batch.acknowledge(self._partition, base_offset, leader_epoch, duplicate, log_append_time)

    def rejected(self, correlation_id: int, cause: LogException) -> None:
        self._last_refusal = cause
        if cause.code is ErrorCode.RECORD_TOO_LARGE:
            self._accumulator.limit.refused(cause)
        self._obey(self.window.rejected(correlation_id, cause.code), cause)

    def expire(self, now: float, leader: Callable[[], str]) -> None:
        """Fails what is older than the delivery timeout; `leader`, who should have taken it, is for the message."""
        latest = now - self._delivery_timeout
        verdict = self.window.expire(lambda batch: batch.created_at <= latest)
        self._take_back(verdict.handed_back)
        for failed in verdict.failed:
            self._fail(failed.batch, self._late(outcome_of(failed.outcome_unknown), leader))
        for batch in list(self._handed_back):
            if batch.created_at <= latest:
                self._handed_back.remove(batch)
                self._fail(batch, self._late(NOT_APPENDED, leader))
        while (old := self._accumulator.poll_older_than(latest)) is not None:
            self._fail(old, self._late(NOT_APPENDED, leader))

    def _late(self, outcome: str, leader: Callable[[], str]) -> LogException:
        refusal = self._last_refusal
        return failed_send(
            ErrorCode.TIMEOUT,
            f"{self._partition} did not acknowledge within the delivery timeout of {self._delivery_timeout:g} s; leader "
            f"last known: {leader()}" + (f"; last answer: {refusal}" if refusal else ""),
            outcome,
            refusal,
        )

    def begin_anew(self) -> None:
        """All that is not acknowledged is for another topic of the same name."""
        self._take_back(self.window.begin_anew())

    @property
    def is_empty(self) -> bool:
        return self.window.is_empty and not self._handed_back and self._accumulator.oldest_at() is None

    def fail_all(self, cause: LogException) -> None:
        """Fails everything; what is added later is not concerned."""
        self._obey(self.window.expire(lambda batch: True), cause)
        unnumbered = [*self._handed_back, *self._accumulator.drain()]
        self._handed_back.clear()
        for batch in unnumbered:
            self._fail(batch, self._because(cause, NOT_APPENDED))

    def _obey(self, verdict: Verdict[PendingBatch], cause: LogException) -> None:
        self._take_back(verdict.handed_back)
        cut = 0
        for failed in verdict.failed:
            if cause.code is ErrorCode.RECORD_TOO_LARGE and failed.batch.record_count > 1 and not failed.outcome_unknown:
                self._take_back(failed.batch.cut(self._accumulator.limit.bytes_max))
                cut += 1
            else:
                self._fail(failed.batch, self._because(cause, outcome_of(failed.outcome_unknown)))
        if verdict.failed or verdict.handed_back:
            _LOG.info(
                "sequence begins anew partition=%s failed=%d cut=%d kept=%d cause=%s",
                self._partition,
                len(verdict.failed) - cut,
                cut,
                len(verdict.handed_back),
                cause.code.name,
            )

    def _because(self, cause: LogException, outcome: str) -> LogException:
        return failed_send(cause.code, f"{self._partition}: {cause.message}", outcome, cause)

    def _take_back(self, batches: list[PendingBatch]) -> None:
        self._handed_back.extendleft(reversed(batches))

    def _fail(self, batch: PendingBatch, failure: LogException) -> None:
        self._settled(batch, False)
        batch.fail(failure)
