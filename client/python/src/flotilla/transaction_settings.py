"""The identity and the limits of a transactional producer."""

from __future__ import annotations

from dataclasses import dataclass, field

from flotilla._arguments import checks, options
from flotilla.settings import ProducerSettings

_ID_BYTES_MAX = 32_767


@dataclass(frozen=True)
class TransactionSettings:
    """Times are seconds.

    - `id`: the transactional id, 1 to 32,767 bytes. A restarted process uses the same one, which fences its predecessor and
      aborts that one's open transaction at once
    - `timeout`: the coordinator aborts a transaction that is open for longer, counted from its first write; 0.001 to the
      broker's `transaction.max.timeout.ms`
    - `producer`: how records are batched and sent. Its delivery timeout also limits a commit and an abort
    """

    id: str
    timeout: float = 60.0
    producer: ProducerSettings = field(default_factory=ProducerSettings)

    def __post_init__(self) -> None:
        checks.whole("id in bytes", len(checks.utf8("id", checks.text("id", self.id))), 1, _ID_BYTES_MAX)
        options.seconds(self, "timeout", 0.001, options.WIRE_SECONDS_MAX)
        checks.of_type("producer", self.producer, ProducerSettings, "ProducerSettings")
