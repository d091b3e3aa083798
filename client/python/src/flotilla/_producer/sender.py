"""Gets one partition's batches to its leader, whoever that is. Whatever happens, an answer, a lost stream, a timer, ends
in `_pump`, which does all that can be done now and sets the timer for what comes next."""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Coroutine
from typing import Any

from flotilla._producer.accumulator import Accumulator
from flotilla._producer.lanes import Lane
from flotilla._producer.outbox import Outbox
from flotilla._producer.surroundings import Surroundings, TransactionSource
from flotilla._transport import failure as failures
from flotilla._transport.failure import ACCESS_REFUSED, Failure, LeaderHint, fault
from flotilla._transport.lease_clock import lease_time
from flotilla.errors import ErrorCode, LogException, Refused
from flotilla.types import BrokerAddress, TopicPartition
from flotilla.v1 import common_pb2, producer_service_pb2

_LOG = logging.getLogger("flotilla.producer")

_IDLE_MAX = 300.0
"""A partition that got no record for so many seconds is forgotten, with its lane."""

_ELSEWHERE = (
    ErrorCode.NOT_LEADER,
    ErrorCode.BROKER_NOT_AVAILABLE,
    ErrorCode.STORAGE_FAILURE,
    ErrorCode.UNKNOWN_TOPIC,
    ErrorCode.UNKNOWN_PARTITION,
)
"""Refusals of a batch after which it is asked anew who leads its partition, and of which topic."""


class PartitionSender:
    """Confined to its event loop."""

    def __init__(self, partition: TopicPartition, accumulator: Accumulator, around: Surroundings) -> None:
        self._partition = partition
        self.accumulator = accumulator
        self._around = around
        self._outbox = Outbox(partition, accumulator, around.settings, around.settled)
        self._window = self._outbox.window
        self._retries = around.calls.schedule()
        self._loop = asyncio.get_running_loop()
        self._lane: Lane | None = None
        """The way to the leader, while there is one."""
        self._topic_id: str | None = None
        """Id of the topic that the window's batches are for."""
        self._used_at = self._loop.time()
        self._owed_since = 0.0
        """Since when the broker owes an answer, while it does."""
        self._leader_checked_at = 0.0
        self._paused_until = 0.0
        """Before this nothing is opened or sent, after a failure."""
        self._looking_for_leader = False
        self._waiting_for_identity = False
        self._had_identity = False
        self._unknown_since: float | None = None
        """Since when brokers have denied that the topic exists."""
        self._wake_pending = False
        self._timer: asyncio.TimerHandle | None = None
        self._closed = False

    def wake(self) -> None:
        """Lets the sender look at its accumulator soon."""
        if not self._wake_pending:
            self._wake_pending = True
            self._loop.call_soon(self._woken)

    def _woken(self) -> None:
        self._wake_pending = False
        self._pump()

    def abandon(self) -> None:
        """Fails everything that is left."""
        self._stop()
        self._outbox.fail_all(
            Refused(ErrorCode.BROKER_NOT_AVAILABLE, "the producer was closed before its acknowledgement")
        )

    def end_transaction(self, cause: LogException) -> None:
        """Fails everything that is left. The next batch belongs to the next transaction, and is numbered from 0."""
        self._outbox.fail_all(cause)
        self._window.retire()
        self._had_identity = False

    @property
    def _is_in_transaction(self) -> bool:
        """If so, the sender must not be forgotten: its successor would restart the sequence, and its batches could pass for
        duplicates."""
        return self._had_identity and self._around.transactions is not None

    def _stop(self) -> None:
        self._closed = True
        self._leave_lane()
        if self._timer is not None:
            self._timer.cancel()

    def _forget_if_idle(self, now: float) -> None:
        if not self._outbox.is_empty or self._is_in_transaction:
            self._used_at = now
        elif now - self._used_at >= _IDLE_MAX:
            self._forget()

    def _forget(self) -> None:
        self._stop()
        self._around.forget(self._partition)

    def _pump(self) -> None:
        try:
            self._do_what_can_be_done()
        except Exception as bug:
            self._broke(bug)

    def _broke(self, bug: Exception) -> None:
        """Whatever it was, whoever waits for a record hears of it, and later records get another chance."""
        _LOG.error("sending failed partition=%s", self._partition, exc_info=bug)
        self._leave_lane()
        self._outbox.fail_all(fault(bug))

    def _start(self, work: Coroutine[Any, Any, None]) -> None:
        """Runs what ends in `_pump`, unless it breaks."""

        def ended(task: asyncio.Task[None]) -> None:
            bug = None if task.cancelled() else task.exception()
            if isinstance(bug, Exception):
                self._broke(bug)

        self._around.tasks.start(work).add_done_callback(ended)

    def _do_what_can_be_done(self) -> None:
        if self._closed:
            return
        now = self._loop.time()
        self._outbox.expire(now, self._leader_name)
        self._outbox.fill(now, lease_time())
        if self._outbox.lacks_identity(now):
            self._request_identity(now)
        if self._lane is None and not self._window.is_empty and now >= self._paused_until:
            self._connect(now)
        self._send(now)
        self._watch_leader(now)
        self._forget_if_idle(now)
        if not self._closed:
            self._set_timer(now)

    def _leader_name(self) -> str:
        return str(self._around.metadata.leader(self._partition) or "none")

    # ---- identity

    def _request_identity(self, now: float) -> None:
        if self._around.transactions is not None:
            self._join_transaction(self._around.transactions, now)
        elif not self._waiting_for_identity and now >= self._paused_until:
            self._waiting_for_identity = True
            self._start(self._get_identity())

    def _join_transaction(self, transactions: TransactionSource, now: float) -> None:
        """A transaction has one sequence in each partition, so it cannot go on after a gap."""
        if self._had_identity:
            message = "an earlier batch of the transaction was not stored; run the transaction again"
            self._outbox.fail_all(Refused(ErrorCode.TRANSACTION_ABORTABLE, message))
            return
        self._had_identity = True
        self._window.begin(transactions.identity)
        self._outbox.fill(now, lease_time())

    async def _get_identity(self) -> None:
        try:
            granted = await self._around.identity(self._had_identity)
            self._had_identity = True
            self._window.begin(granted)
        except LogException as failure:
            if failure.code in ACCESS_REFUSED:
                self._give_up(failure)
            else:
                _LOG.warning("no producer id yet partition=%s cause=%s", self._partition, failure)
            self._pause(False)
        finally:
            self._waiting_for_identity = False
        self._pump()

    # ---- the lane

    def _connect(self, now: float) -> None:
        topic = self._around.metadata.topic(self._partition.topic)
        leader = topic.leader_of(self._partition.partition) if topic else None
        if topic is None or leader is None:
            if not self._looking_for_leader:
                self._looking_for_leader = True
                self._start(self._find_leader())
            return
        before, self._topic_id = self._topic_id, topic.topic_id
        if before not in (None, topic.topic_id):
            _LOG.warning(
                "topic was deleted and created again, records go to the new one partition=%s topic_id=%s before=%s",
                self._partition,
                topic.topic_id,
                before,
            )
            self._outbox.begin_anew()
            self._request_identity(now)
            return
        where = common_pb2.TopicPartition(
            topic=self._partition.topic, partition=self._partition.partition, topic_id=topic.topic_id
        )
        self._lane = self._around.streams.open(leader, where, self)
        # Not before a new stream's beginning, which is no sign of life.
        self._owed_since = self._leader_checked_at = self._loop.time()

    async def _find_leader(self) -> None:
        try:
            topic = await self._around.metadata.refresh(self._partition.topic)
            if topic.partition_count <= self._partition.partition:
                raise Refused(
                    ErrorCode.UNKNOWN_PARTITION,
                    f"topic {topic.name} now has only {topic.partition_count} partitions",
                )
            if topic.leader_of(self._partition.partition) is None:
                self._pause(False)
        except LogException as failure:
            if failure.code in (ErrorCode.UNKNOWN_TOPIC, ErrorCode.UNKNOWN_PARTITION):
                self._denied(failure)
            elif failure.code in ACCESS_REFUSED:
                self._give_up(failure)
            self._pause(False)
        finally:
            self._looking_for_leader = False
        self._pump()

    def _denied(self, failure: LogException) -> None:
        """A broker says that there is no such topic; a new one may not have reached it yet."""
        now = self._loop.time()
        if self._unknown_since is None:
            self._unknown_since = now
        if now - self._unknown_since >= self._around.client.topic_grace:
            self._unknown_since = None
            self._around.metadata.forget(self._partition.topic)
            self._outbox.fail_all(failure)

    def _send(self, now: float) -> None:
        lane = self._lane
        if lane is None or not lane.is_open or now < self._paused_until:
            return
        transactions = self._around.transactions
        while (entry := self._window.next_to_send()) is not None and lane.has_room_for(len(entry.batch.bytes)):
            if not self._window.awaits_answer:
                self._owed_since = now
            lane.send(
                producer_service_pb2.AppendBatch(
                    correlation_id=self._window.sent(entry),
                    record_batch=entry.batch.bytes,
                    transactional_id=transactions.transactional_id if transactions else "",
                )
            )

    def on_answer(self, response: producer_service_pb2.AppendStreamResponse, broker: BrokerAddress) -> None:
        self._owed_since = self._loop.time()
        kind = response.WhichOneof("response")
        if kind == "opened":
            self.accumulator.limit.told(response.opened.max_batch_bytes)
            self._unknown_since = None
        elif kind == "ack":
            ack = response.ack
            self._retries.succeeded()
            stamp = ack.log_append_time_millis if ack.HasField("log_append_time_millis") else None
            self._outbox.acknowledged(ack.correlation_id, ack.base_offset, ack.leader_epoch, ack.duplicate, stamp)
        elif kind == "reject":
            self._rejected(response.reject.correlation_id, failures.of_status(response.reject.status, broker), broker)
        elif kind == "go_away":
            self._told_to_go(response.go_away, broker)
        self._pump()

    def _rejected(self, correlation_id: int, failure: Failure, broker: BrokerAddress) -> None:
        self._outbox.rejected(correlation_id, failure.cause)
        if failure.code in ACCESS_REFUSED:
            self._give_up(failure.cause)
            self._pause(False)
        elif failure.code in _ELSEWHERE:
            self._leave_broker(broker, failure)
        elif failure.code.retriable and self._loop.time() >= self._paused_until:
            self._pause(False)

    def _told_to_go(self, go_away: common_pb2.GoAway, broker: BrokerAddress) -> None:
        _LOG.debug("told to go away partition=%s broker=%s reason=%s", self._partition, broker, go_away.reason)
        leader = failures.address_of(go_away.leader)
        hint = LeaderHint(self._partition, -1, leader) if leader else None
        self._leave_broker(broker, Failure(Refused(ErrorCode.NOT_LEADER, go_away.message), hint))

    def on_closed(self, failure: Failure, broker: BrokerAddress) -> None:
        _LOG.debug("lane lost partition=%s cause=%s", self._partition, failure.cause)
        if failure.code in (ErrorCode.INVALID_REQUEST, ErrorCode.UNSUPPORTED_VERSION):
            self._leave_lane()  # neither another broker nor time will change these
            self._outbox.fail_all(failure.cause)
        elif failure.code in ACCESS_REFUSED:
            self._give_up(failure.cause)
            self._leave_broker(broker, failure)
        elif failure.code is ErrorCode.UNKNOWN_TOPIC and self._outbox.is_empty and not self._is_in_transaction:
            self._around.metadata.forget(self._partition.topic)
            self._forget()
        else:
            self._leave_broker(broker, failure)
        self._pump()

    # ---- leaving brokers and waiting

    def _give_up(self, refusal: LogException) -> None:
        """Fails all records that are here now, for want of a login or a right. Later ones ask anew."""
        self._leave_lane()
        self._outbox.fail_all(refusal)

    def _leave_broker(self, broker: BrokerAddress, failure: Failure) -> None:
        self._leave_lane()
        self._around.metadata.leader_failed(self._partition, broker, failure)
        self._pause(failure.leader_other_than(broker) is not None)

    def _leave_lane(self) -> None:
        if self._lane is not None:
            self._lane.close()
            self._lane = None
            self._window.stream_lost()

    def _pause(self, leader_named: bool) -> None:
        self._paused_until = self._loop.time() + self._retries.next_delay(leader_named)

    def _watch_leader(self, now: float) -> None:
        """A leader that went silent without closing its connection is left as soon as others name a new one."""
        lane = self._lane
        if lane is None or not self._owes_answer():
            return
        silence_max = self._around.client.attempt_timeout
        if now - self._owed_since >= silence_max:
            _LOG.info("leader gave no answer partition=%s broker=%s", self._partition, lane.broker)
            if lane.distrust_stream(silence_max):
                self._around.channels.renew(lane.broker)
            self._leave_broker(lane.broker, Failure.of(ErrorCode.TIMEOUT, f"broker {lane.broker} gave no answer"))
            return
        check_every = self._around.client.leader_check_interval
        if now - self._owed_since >= check_every and now - self._leader_checked_at >= check_every:
            self._leader_checked_at = now
            self._around.tasks.start(self._check_leader(lane))

    async def _check_leader(self, watched: Lane) -> None:
        try:
            await self._around.metadata.refresh(self._partition.topic)
        except LogException as failure:
            _LOG.debug("nobody tells who leads partition=%s cause=%s", self._partition, failure)
        leader = self._around.metadata.leader(self._partition)
        if self._lane is watched and self._owes_answer() and leader not in (None, watched.broker):
            _LOG.info("leader moved partition=%s from=%s to=%s", self._partition, watched.broker, leader)
            self._leave_lane()
            self._pump()

    def _owes_answer(self) -> bool:
        return self._lane is not None and (not self._lane.is_open or self._window.awaits_answer)

    def _set_timer(self, now: float) -> None:
        deadlines = [self._outbox.next_deadline(now)]
        if self._outbox.has_work(now) and self._paused_until > now:
            deadlines.append(self._paused_until)
        if self._owes_answer():
            deadlines.append(now + self._around.client.leader_check_interval)
        if self._outbox.is_empty:
            deadlines.append(self._used_at + _IDLE_MAX)
        at = min((deadline for deadline in deadlines if deadline is not None), default=None)
        if self._timer is not None:
            if at is not None and now < self._timer.when() <= at and not self._timer.cancelled():
                return  # it rings early enough
            self._timer.cancel()
        self._timer = self._loop.call_at(at, self._pump) if at is not None else None
