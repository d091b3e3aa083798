"""How far a member has processed its partitions, and how much of that is committed. Pure."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Mapping
from dataclasses import dataclass

from flotilla.group_descriptions import CommittedOffset
from flotilla.types import TopicPartition


@dataclass
class Sent:
    """A commit that was sent. `succeeded` is None until its outcome is known."""

    offsets: Mapping[TopicPartition, CommittedOffset]
    succeeded: bool | None = None


@dataclass
class _Partition:
    position: int | None = None
    """The last position reported as processed since the reader was moved."""
    committable_min: int = 0
    """Lower positions would undo an explicit commit."""
    committable: int | None = None
    last_sent: Sent | None = None
    """Commits take effect in order, so only the last one sent says what is committed."""


class Progress:
    """An offset that the application commits by name overrides everything processed before it. A later position replaces it
    only if the position has advanced since then and is not below that offset, or if the reader has been moved.

    `interval`: seconds between commits of its own, 0 for none; `now` is the loop's clock.
    """

    def __init__(self, interval: float, now: float) -> None:
        self._interval = interval
        self._due_at = now + interval
        self._partitions: defaultdict[TopicPartition, _Partition] = defaultdict(_Partition)

    @property
    def commits_itself(self) -> bool:
        """Whether it commits without being asked."""
        return self._interval > 0

    @property
    def due_at(self) -> float | None:
        """When the next commit of its own is due; None if none ever is."""
        return self._due_at if self.commits_itself else None

    def stop_auto_commit(self) -> None:
        """Turns automatic commits off, because they could undo the commit of a transaction."""
        self._interval = 0

    def takes_turn(self, now: float) -> bool:
        """Whether a commit of its own is due; if so, the next one is an interval later."""
        if not self.commits_itself or now < self._due_at:
            return False
        self._due_at = now + self._interval
        return True

    def begins(self, partition: TopicPartition, offset: int) -> None:
        """A partition begins at what is committed of it."""
        self._partitions[partition] = _Partition(offset, last_sent=Sent({partition: CommittedOffset(offset)}, True))

    def processed(self, positions: Mapping[TopicPartition, int]) -> None:
        """Everything in front of these positions is processed."""
        for partition, position in positions.items():
            state = self._partitions[partition]
            if state.position is not None and position < state.position:  # reset, as when the offset was out of range
                state.committable_min = 0
            state.position = position
            if position >= state.committable_min:
                state.committable = position

    def follow_position(self, partitions: Collection[TopicPartition]) -> None:
        """Makes the next processed position of each partition committable, wherever it is."""
        for partition in partitions:
            state = self._partitions[partition]
            state.position = None
            state.committable_min = 0

    def override(self, offsets: Mapping[TopicPartition, CommittedOffset]) -> None:
        """Records that the application commits these offsets by name."""
        for partition, at in offsets.items():
            state = self._partitions[partition]
            state.committable = None
            state.committable_min = at.offset
            if state.position is not None and state.position > at.offset:
                state.committable_min = state.position + 1

    def forget(self, partitions: Collection[TopicPartition]) -> None:
        """Must be called when partitions are given up: another member may commit them before they come back."""
        for partition in partitions:
            self._partitions.pop(partition, None)

    def uncommitted(self, partitions: Collection[TopicPartition]) -> dict[TopicPartition, CommittedOffset]:
        """The offsets to commit for these partitions, except those that are known to be committed."""
        offsets: dict[TopicPartition, CommittedOffset] = {}
        for partition in partitions:
            state = self._partitions[partition]
            if state.committable is None:
                continue
            last = state.last_sent
            if last is None or last.succeeded is False or last.offsets[partition].offset != state.committable:
                offsets[partition] = CommittedOffset(state.committable)
            elif last.succeeded is None:  # it may still fail, and a repetition must not erase its metadata
                offsets[partition] = last.offsets[partition]
        return offsets

    def sent(self, offsets: Mapping[TopicPartition, CommittedOffset]) -> Sent:
        """Records a commit. The caller sets the outcome on the result."""
        sent = Sent(dict(offsets))
        for partition in offsets:
            self._partitions[partition].last_sent = sent
        return sent
