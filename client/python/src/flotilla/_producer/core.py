"""The producer without its users' side: finds the record's topic, hands it to its partition, and ends in order."""

from __future__ import annotations

import asyncio
import logging
from collections import deque
from typing import NamedTuple

from flotilla._metadata.cache import MetadataCache
from flotilla._metadata.topic_view import TopicView
from flotilla._producer import leftovers
from flotilla._producer.accumulator import Accumulator
from flotilla._producer.batch_limit import BatchLimit
from flotilla._producer.budget import BufferBudget
from flotilla._producer.lanes import AppendStreams
from flotilla._producer.partitioner import Partitioner
from flotilla._producer.pending import NOT_APPENDED, Delivery, PendingBatch, failed_send
from flotilla._producer.sender import PartitionSender
from flotilla._producer.surroundings import Surroundings, TransactionSource
from flotilla._producer.window import ProducerIdentity
from flotilla._record.compression import Compression
from flotilla._transport import methods
from flotilla._transport.calls import BrokerCalls
from flotilla._transport.channels import Channels
from flotilla._transport.failure import fault
from flotilla._transport.tasks import Tasks
from flotilla.errors import ErrorCode, LogException, Refused
from flotilla.settings import ClientSettings, ProducerSettings
from flotilla.types import ProducerRecord, TopicPartition
from flotilla.v1 import producer_service_pb2

_LOG = logging.getLogger("flotilla.producer")

class Sent(NamedTuple):
    """A record on its way: it has taken `size` bytes of the budget."""

    record: ProducerRecord
    timestamp_millis: int
    size: int
    delivery: Delivery


class ProducerCore:
    """Confined to its event loop, but for `budget`."""

    def __init__(
        self,
        client: ClientSettings,
        settings: ProducerSettings,
        channels: Channels,
        calls: BrokerCalls,
        metadata: MetadataCache,
        transactions: TransactionSource | None = None,
    ) -> None:
        Compression(settings.compression).require_package()
        self.loop = asyncio.get_running_loop()
        self.budget = BufferBudget(settings.buffer_bytes, lambda in_use: leftovers.note(self, in_use))
        self.records_failed = 0
        """How many records have failed so far."""
        self._client = client
        self._settings = settings
        self._calls = calls
        self._metadata = metadata
        self._partitioner = Partitioner(settings.batch_bytes)
        self._tasks = Tasks()
        self._senders: dict[TopicPartition, PartitionSender] = {}
        self._unsettled: set[asyncio.Future[None]] = set()
        """Of each batch that was begun, what completes when all its records are acknowledged or have failed."""
        self._waiting: dict[str, deque[Sent]] = {}
        """By topic, the records that came while it was asked for, and the tasks that ask."""
        self._look_ups: set[asyncio.Task[None]] = set()
        self._first_identity: asyncio.Task[ProducerIdentity] | None = None
        self._closed = False
        self._surroundings = Surroundings(
            client,
            settings,
            channels,
            AppendStreams(channels, self._tasks),
            calls,
            metadata,
            self._tasks,
            self._identity,
            self._settled,
            self._forget,
            transactions,
        )

    def submit(self, sent: Sent) -> None:
        """Adds a record to its partition's batch, as soon as the topic is known. What fails, fails in the delivery."""
        if self._closed:
            self._refuse(sent, failed_send(ErrorCode.BROKER_NOT_AVAILABLE, "the producer is closed", NOT_APPENDED))
            return
        name = sent.record.topic
        waiting = self._waiting.get(name)
        if waiting is not None:
            waiting.append(sent)
            return
        topic = self._metadata.topic(name)
        if topic is None or (sent.record.partition or 0) >= topic.partition_count:
            self._waiting[name] = deque((sent,))
            look_up = self._tasks.start(self._look_up(name, topic is not None))
            self._look_ups.add(look_up)
            look_up.add_done_callback(self._look_ups.discard)
        else:
            self._metadata.refresh_if_old(name)
            self._add(sent, topic)

    async def _look_up(self, name: str, grew_perhaps: bool) -> None:
        timeout = self._settings.block_timeout
        try:
            if grew_perhaps:
                topic = await asyncio.wait_for(self._metadata.refresh(name), timeout)
            else:
                topic = await self._metadata.look_up(name, timeout)
        except Exception as failure:  # whatever it is, all records of the topic wait for this
            for sent in self._waiting.pop(name):
                self._refuse(sent, self._not_found(name, failure))
            return
        for sent in self._waiting.pop(name):
            self._add(sent, topic)

    def _not_found(self, name: str, failure: Exception) -> LogException:
        if isinstance(failure, asyncio.TimeoutError):
            timeout = self._settings.block_timeout
            return failed_send(
                ErrorCode.TIMEOUT, f"no broker described topic {name} within block_timeout, {timeout:g} s", NOT_APPENDED
            )
        return self._not_added(name, failure)

    def _not_added(self, name: str, failure: Exception) -> LogException:
        cause = failure if isinstance(failure, LogException) else fault(failure)
        if cause is not failure:
            _LOG.error("a record was not taken topic=%s", name, exc_info=failure)
        return failed_send(cause.code, f"topic {name}: {cause.message}", NOT_APPENDED, cause)

    def _add(self, sent: Sent, topic: TopicView) -> None:
        try:
            number = self._partitioner.partition_of(sent.record, topic, sent.size)
            sender = self._sender_of(TopicPartition._make((topic.name, number)), topic)
            sender.accumulator.limit.described(topic)
            now = asyncio.get_running_loop().time()
            if sender.accumulator.add(sent.record, sent.timestamp_millis, sent.size, sent.delivery, now):
                sender.wake()
        except Exception as refused:  # whatever it is, it is this record's, and others stand behind it
            failure = self._not_added(topic.name, refused)
            if failure.code is ErrorCode.RECORD_TOO_LARGE:
                self._metadata.expire(topic.name)  # whoever raises the limit shall not wait for long
            self._refuse(sent, failure)

    def _refuse(self, sent: Sent, failure: LogException) -> None:
        self.records_failed += 1
        self.budget.give_back(sent.size)
        if not sent.delivery.done():
            sent.delivery.set_exception(failure)

    def _sender_of(self, partition: TopicPartition, topic: TopicView) -> PartitionSender:
        sender = self._senders.get(partition)
        if sender is None:
            accumulator = Accumulator(self._settings, BatchLimit(topic), self._begun)
            sender = self._senders[partition] = PartitionSender(partition, accumulator, self._surroundings)
        return sender

    def _forget(self, partition: TopicPartition) -> None:
        """A partition without a sender gets another one when it is used again, which must not number its batches from 0
        under an identity that the partition knows."""
        del self._senders[partition]
        self._partitioner.forget(partition.topic)
        self._first_identity = None

    def _begun(self, batch: PendingBatch) -> None:
        self._unsettled.add(batch.settled)
        batch.settled.add_done_callback(self._unsettled.discard)

    def _settled(self, batch: PendingBatch, is_stored: bool) -> None:
        if not is_stored:
            self.records_failed += batch.record_count
        self.budget.give_back(batch.budget_bytes, batch.record_count)

    async def _identity(self, fresh: bool) -> ProducerIdentity:
        if fresh:
            return await self._new_identity()
        first = self._first_identity
        if first is None or (first.done() and (first.cancelled() or first.exception() is not None)):
            first = self._first_identity = asyncio.get_running_loop().create_task(self._new_identity())
        return await asyncio.shield(first)

    async def _new_identity(self) -> ProducerIdentity:
        request = producer_service_pb2.InitProducerRequest()
        answer = await self._calls.at_any(methods.INIT_PRODUCER, request, self._client.request_timeout)
        return ProducerIdentity(answer.producer_id, answer.producer_epoch)

    # ---- the end of waiting

    def flush_soon(self) -> None:
        """Lets what lingers go."""
        for sender in self._senders.values():
            sender.accumulator.flush()
            sender.wake()

    @property
    def records_left(self) -> int:
        """How many records are neither acknowledged nor failed."""
        return self.budget.records

    async def flush(self) -> None:
        """Sends everything that waits for a fuller batch, and waits until each record submitted before is acknowledged
        or has failed."""
        if self._look_ups:
            await asyncio.wait(set(self._look_ups))
        self.flush_soon()
        if self._unsettled:
            await asyncio.wait(set(self._unsettled))

    async def close(self, timeout: float) -> None:
        """Takes no further records, waits for those before at most `timeout` seconds, and fails what is left then."""
        if self._closed:
            return
        self._closed = True
        try:
            await asyncio.wait_for(self.flush(), timeout)
        except asyncio.TimeoutError:
            _LOG.warning("producer closed before all was acknowledged records_left=%d", self.records_left)
        finally:
            self._abandon()
            await self._tasks.close()

    def end_transaction(self) -> None:
        """Fails the records that have no result yet. Later records belong to the next transaction."""
        aborted = Refused(ErrorCode.TRANSACTION_ABORTABLE, "the record's transaction was aborted")
        self._refuse_waiting(aborted.code, aborted.message)
        for sender in self._senders.values():
            sender.end_transaction(aborted)

    def _refuse_waiting(self, code: ErrorCode, message: str) -> None:
        for waiting in list(self._waiting.values()):
            while waiting:
                self._refuse(waiting.popleft(), failed_send(code, message, NOT_APPENDED))

    def _abandon(self) -> None:
        self._refuse_waiting(ErrorCode.BROKER_NOT_AVAILABLE, "the producer was closed before it was sent")
        for sender in self._senders.values():
            sender.abandon()
        if self._first_identity is not None:
            self._first_identity.cancel()
