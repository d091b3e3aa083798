"""Combines the batches of an append stream into messages."""

from __future__ import annotations

import asyncio
from collections.abc import Callable

from flotilla.v1.producer_service_pb2 import AppendBatch, AppendBatches, AppendStreamRequest, LaneBatch

_MESSAGE_BYTES_MAX = 512 << 10
"""A larger message saves nothing more, and only takes the broker longer to receive."""


class OutgoingBatches:
    """A batch waits only for the callbacks that the event loop has already queued, so a busy producer sends few messages and
    an idle one loses no time. Confined to that loop."""

    def __init__(self, send: Callable[[AppendStreamRequest], None]) -> None:
        self.batches_max = 0
        """The broker's limit for one message; 0 if it accepts only single batches."""
        self._send = send
        self._waiting: list[tuple[int, AppendBatch]] = []
        self._waiting_bytes = 0

    def add(self, lane: int, batch: AppendBatch, size: int) -> None:
        """Sends a batch of `size` bytes soon."""
        if self._waiting_bytes + size > _MESSAGE_BYTES_MAX:
            self.flush()
        self._waiting.append((lane, batch))
        self._waiting_bytes += size
        if len(self._waiting) >= self.batches_max:
            self.flush()
        elif len(self._waiting) == 1:
            asyncio.get_running_loop().call_soon(self.flush)

    def flush(self) -> None:
        """Sends the waiting batches now. Call it before any other message, which must not overtake them."""
        waiting, self._waiting, self._waiting_bytes = self._waiting, [], 0
        if len(waiting) == 1:
            lane, batch = waiting[0]
            self._send(AppendStreamRequest(batch=batch, lane=lane))
        elif waiting:
            batches = [LaneBatch(lane=lane, batch=batch) for lane, batch in waiting]
            self._send(AppendStreamRequest(batches=AppendBatches(batches=batches)))
