"""Mirror topics and the progress of their mirrors. All are immutable."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import timedelta
from enum import Enum

_UNREPORTED_MAX = timedelta(seconds=30)


class MirrorState(Enum):
    """The state of a mirror topic.

    - `UNKNOWN`: the responding broker has no report yet
    - `CATCHING_UP`: the mirror has not reached the source's end since it started
    - `FOLLOWING`: it has, and copies new records
    - `STOPPED`: the mirror cannot follow a partition
    - `NOT_RUNNING`: it has not reported for 30 seconds
    """

    UNKNOWN = "unknown"
    CATCHING_UP = "catching_up"
    FOLLOWING = "following"
    STOPPED = "stopped"
    NOT_RUNNING = "not_running"


@dataclass(frozen=True)
class StoppedPartition:
    """A partition that a mirror cannot follow. `reason` has the cause and the remedy."""

    partition: int
    reason: str


@dataclass(frozen=True)
class MirrorProgress:
    """How far a mirror has copied a topic.

    - `source`: the bootstrap address of the source
    - `source_offsets`: the number of committed offsets that the source retains, in all partitions
    - `lag_offsets`: the number of them that are not copied yet
    - `lag`: as `MirrorTopic.lag`, at the time of the report; during the first copy, the time since that began
    - `stopped`: at most ten of the `stopped_count` partitions that cannot be followed
    - `tombstone_age_max`: no tombstone that the topic still needs is older; `None` if that is unknown
    """

    source: str
    source_offsets: int
    lag_offsets: int
    lag: timedelta
    catching_up: bool
    stopped_count: int
    stopped: tuple[StoppedPartition, ...]
    tombstone_age_max: timedelta | None

    @property
    def copied_fraction(self) -> float:
        """The part of the source's offsets that is copied, from 0 to 1."""
        return 1.0 if self.source_offsets <= 0 else max(0.0, 1 - self.lag_offsets / self.source_offsets)


@dataclass(frozen=True)
class MirrorTopic:
    """A topic with the records and offsets of a topic in another cluster.

    - `unreported_for`: the time since its mirror last reported to the responding broker, which it does every second
    - `progress`: the last report; `None` if there was none since that broker started
    """

    name: str
    source_topic_id: str
    unreported_for: timedelta
    progress: MirrorProgress | None

    @property
    def state(self) -> MirrorState:
        if self.unreported_for > _UNREPORTED_MAX:
            return MirrorState.NOT_RUNNING
        if self.progress is None:
            return MirrorState.UNKNOWN
        if self.progress.stopped_count > 0:
            return MirrorState.STOPPED
        return MirrorState.CATCHING_UP if self.progress.catching_up else MirrorState.FOLLOWING

    @property
    def lag(self) -> timedelta | None:
        """Every record that the source had committed this long ago is copied. `None` without a report."""
        return None if self.progress is None else self.progress.lag + self.unreported_for


@dataclass(frozen=True)
class MirrorStatus:
    """The mirror topics, sorted by name. `problems` lists what the running mirrors cannot copy, such as a topic or a setting."""

    topics: tuple[MirrorTopic, ...]
    problems: tuple[str, ...]
