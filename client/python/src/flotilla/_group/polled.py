"""The records of a poll, for a caller that commits their offsets in a transaction."""

from __future__ import annotations

from collections.abc import Callable
from typing import NamedTuple

from flotilla.types import ConsumerRecord
from flotilla.v1.group_service_pb2 import CommitOffsetsRequest


class Polled(NamedTuple):
    """`rewind` makes the next poll return the same records again. Its argument says whether the transaction may have
    committed, in which case the consumer first finds out whether it has. It must be called on the event loop."""

    records: list[ConsumerRecord]
    commits: list[CommitOffsetsRequest]
    rewind: Callable[[bool], None]
