"""Writes records and consumer offsets in transactions."""

from __future__ import annotations

import asyncio
import threading
from collections.abc import AsyncIterator, Iterator, Mapping
from contextlib import asynccontextmanager, contextmanager
from types import TracebackType
from typing import Self

from flotilla._arguments import checks
from flotilla._group.polled import Polled
from flotilla._transaction.core import TransactionCore
from flotilla._transaction.ongoing import OngoingTransaction
from flotilla.aio.group_consumer import GroupConsumer
from flotilla.aio.producer import Producer
from flotilla.group_descriptions import CommittedOffset
from flotilla.types import ConsumerRecord, ProducerRecord, RecordMetadata, TopicPartition


class Transaction:
    """As `flotilla.Transaction`."""

    def __init__(self, ongoing: OngoingTransaction, producer: Producer, records: list[ConsumerRecord]) -> None:
        self._ongoing = ongoing
        self._producer = producer
        self.records = records

    async def send(self, record: ProducerRecord) -> asyncio.Future[RecordMetadata]:
        """As `Producer.send`. There is no need to wait for the future: a record that fails aborts the transaction."""
        with self._ongoing.sending():
            delivery = await self._producer.send(record)
        self._ongoing.track(delivery)
        return delivery

    def commit_offsets(self, group: str, offsets: Mapping[TopicPartition, CommittedOffset | int]) -> None:
        """As `flotilla.Transaction.commit_offsets`."""
        self._ongoing.commit_offsets(group, offsets)


class TransactionalProducer:
    """Made by `FlotillaClient.transactional_producer`; the guarantees and failures are those of the blocking
    `flotilla.TransactionalProducer`. It takes over its id in `async with`, or else before its first transaction."""

    def __init__(self, core: TransactionCore, producer: Producer) -> None:
        self._core = core
        self._producer = producer
        self._running = threading.Lock()

    @asynccontextmanager
    async def transaction(self) -> AsyncIterator[Transaction]:
        """A transaction that commits at the end of the block, and is aborted if the block raises."""
        with self._alone():
            async with self._run(await self._core.begin(), None) as transaction:
                yield transaction

    @asynccontextmanager
    async def process(self, consumer: GroupConsumer, timeout: float) -> AsyncIterator[Transaction]:
        """As `flotilla.TransactionalProducer.process`."""
        checks.of_type("consumer", consumer, GroupConsumer, "a flotilla.aio.GroupConsumer")
        with self._alone():
            ongoing = await self._core.begin()
            consumer._core.stop_auto_commit()
            async with self._run(ongoing, consumer._core.polled(await consumer.poll(timeout))) as transaction:
                yield transaction

    @asynccontextmanager
    async def _run(self, ongoing: OngoingTransaction, polled: Polled | None) -> AsyncIterator[Transaction]:
        commit = False
        try:
            yield Transaction(ongoing, self._producer, polled.records if polled else [])
            commit = True
        finally:
            await self._core.end(ongoing, commit, polled)

    @contextmanager
    def _alone(self) -> Iterator[None]:
        if self._producer._closed:
            raise RuntimeError("the producer is closed")
        if not self._running.acquire(blocking=False):
            raise RuntimeError("the producer is in a transaction; use one producer for each concurrent transaction")
        try:
            yield
        finally:
            self._running.release()

    async def close(self) -> None:
        """A transaction that is still open is aborted by its timeout, or by the id's next producer. Closing twice does no
        harm."""
        await self._producer.close(0)
        await self._core.close()

    async def __aenter__(self) -> Self:
        try:
            await self._core.begin()
        except BaseException:
            await self.close()
            raise
        return self

    async def __aexit__(
        self, kind: type[BaseException] | None, failure: BaseException | None, trace: TracebackType | None
    ) -> None:
        await self.close()
