"""How large a batch of a partition may be. Pure."""

from __future__ import annotations

from collections.abc import Mapping

from flotilla._metadata.topic_view import TopicView
from flotilla.errors import LogException

_CONFIG = "max.message.bytes"
"""Topic setting that bounds a batch; below, what holds where a topic does not set it, and its least and most."""
_DEFAULT = 1_048_588
_LEAST = 1 << 10
_MOST = 16 << 20


class BatchLimit:
    """The newest word on it: of the topic's description, or of the partition's leader."""

    def __init__(self, topic: TopicView) -> None:
        self.bytes_max = _limit_of(topic.config)
        """Bytes of the largest batch."""
        self._config = topic.config

    def described(self, topic: TopicView) -> None:
        """Follows the description if that was heard since the last time."""
        if topic.config is not self._config:
            self.bytes_max = _limit_of(topic.config)
            self._config = topic.config

    def told(self, bytes_max: int) -> None:
        """Follows the leader; 0 means that it did not say."""
        if bytes_max > 0:
            self.bytes_max = max(bytes_max, _LEAST)

    def refused(self, refusal: LogException) -> None:
        """Follows a leader that took a batch for too large: by that, none is allowed to be larger than before."""
        told = refusal.details.get("max_bytes", "")
        if told.isdecimal():
            self.told(min(int(told), self.bytes_max))


def _limit_of(config: Mapping[str, str]) -> int:
    try:
        return min(max(int(config.get(_CONFIG, _DEFAULT)), _LEAST), _MOST)
    except ValueError:  # a newer broker with another notation
        return _DEFAULT
