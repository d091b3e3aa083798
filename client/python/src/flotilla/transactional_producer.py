"""Writes records and consumer offsets in transactions."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from concurrent.futures import Future
from contextlib import contextmanager
from types import TracebackType
from typing import Self

from flotilla import aio
from flotilla._arguments import checks
from flotilla._group.polled import Polled
from flotilla._transaction.ongoing import OngoingTransaction
from flotilla._transport.loop_thread import LoopThread
from flotilla.group_consumer import GroupConsumer
from flotilla.group_descriptions import CommittedOffset
from flotilla.producer import Producer
from flotilla.types import ConsumerRecord, ProducerRecord, RecordMetadata, TopicPartition


class Transaction:
    """Valid inside its `with` block, where any thread may use it. `records` are those that `process` has polled."""

    def __init__(self, ongoing: OngoingTransaction, producer: Producer, records: list[ConsumerRecord]) -> None:
        self._ongoing = ongoing
        self._producer = producer
        self.records = records

    def send(self, record: ProducerRecord) -> Future[RecordMetadata]:
        """As `Producer.send`. There is no need to wait for the future: a record that fails aborts the transaction."""
        with self._ongoing.sending():
            delivery = self._producer.send(record)
        self._ongoing.track(delivery)
        return delivery

    def commit_offsets(self, group: str, offsets: Mapping[TopicPartition, CommittedOffset | int]) -> None:
        """Commits offsets of a group if the transaction commits. It is for consumers that assign their own partitions; a
        member of a group uses `TransactionalProducer.process`."""
        self._ongoing.commit_offsets(group, offsets)


class TransactionalProducer:
    """Made by `FlotillaClient.transactional_producer`. Consumers see all of a transaction's records, in any partitions, or
    none.

    An exception of the application aborts the transaction and is raised as it is. Any other failure is a LogException whose
    detail `outcome` is `aborted`, or `unknown` if the commit got no response. The producer can run the next transaction in
    both cases, unless the code is PRODUCER_FENCED (another producer has its id) or UNKNOWN_TRANSACTIONAL_ID (the id has
    expired).

    One transaction at a time: a second one raises RuntimeError.
    """

    def __init__(self, producer: aio.TransactionalProducer, thread: LoopThread) -> None:
        self._transactional = producer
        self._core = producer._core
        self._producer = Producer(producer._producer, producer._producer._settings, thread)
        self._thread = thread

    @contextmanager
    def transaction(self) -> Iterator[Transaction]:
        """A transaction that commits at the end of the block, and is aborted if the block raises."""
        with self._transactional._alone(), self._run(self._thread.run(self._core.begin()), None) as transaction:
            yield transaction

    @contextmanager
    def process(self, consumer: GroupConsumer, timeout: float) -> Iterator[Transaction]:
        """Polls the consumer, and begins a transaction that also commits the consumer's offsets. Its `records` are the result
        of the poll, which may be empty. If the transaction does not commit, the same records are polled again, by this
        consumer or by their partition's next owner. So each record has its effect exactly once.

        The first call turns the consumer's automatic commits off.
        """
        checks.of_type("consumer", consumer, GroupConsumer, "a flotilla.GroupConsumer")
        with self._transactional._alone():
            ongoing = self._thread.run(self._core.begin())
            consumer._call(consumer._core.stop_auto_commit)
            records = consumer.poll(timeout)
            with self._run(ongoing, consumer._call(lambda: consumer._core.polled(records))) as transaction:
                yield transaction

    @contextmanager
    def _run(self, ongoing: OngoingTransaction, polled: Polled | None) -> Iterator[Transaction]:
        commit = False
        try:
            yield Transaction(ongoing, self._producer, polled.records if polled else [])
            commit = True
        finally:
            self._thread.run(self._core.end(ongoing, commit, polled))

    def close(self) -> None:
        """A transaction that is still open is aborted by its timeout, or by the id's next producer. Closing twice does no
        harm."""
        self._producer.close(0)
        self._thread.run(self._transactional.close())

    def __enter__(self) -> Self:
        return self

    def __exit__(
        self, kind: type[BaseException] | None, failure: BaseException | None, trace: TracebackType | None
    ) -> None:
        self.close()
