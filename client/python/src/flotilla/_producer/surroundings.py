"""What a producer gives to the senders of its partitions."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from typing import Protocol

from flotilla._metadata.cache import MetadataCache
from flotilla._producer.lanes import AppendStreams
from flotilla._producer.pending import PendingBatch
from flotilla._producer.window import ProducerIdentity
from flotilla._transport.calls import BrokerCalls
from flotilla._transport.channels import Channels
from flotilla._transport.tasks import Tasks
from flotilla.settings import ClientSettings, ProducerSettings
from flotilla.types import TopicPartition


class TransactionSource(Protocol):
    """Tells a transactional producer which transaction its batches belong to."""

    @property
    def transactional_id(self) -> str: ...

    @property
    def identity(self) -> ProducerIdentity: ...


@dataclass(frozen=True)
class Surroundings:
    """What the senders of one producer share.

    `identity` gets a producer id from the cluster: the one that all partitions of a producer begin with, or, asked for a
    fresh one, one that nobody has used. `settled` takes each batch once, right before its deliveries complete, and whether it is stored. `forget` lets
    go of the sender of a partition that has nothing to send. A producer with `transactions` does not use `identity`.
    """

    client: ClientSettings
    settings: ProducerSettings
    channels: Channels
    streams: AppendStreams
    calls: BrokerCalls
    metadata: MetadataCache
    tasks: Tasks
    identity: Callable[[bool], Awaitable[ProducerIdentity]]
    settled: Callable[[PendingBatch, bool], None]
    forget: Callable[[TopicPartition], None]
    transactions: TransactionSource | None = None
