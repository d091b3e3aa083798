"""Describes and promotes mirror topics."""

from __future__ import annotations

from collections.abc import Collection

from flotilla import aio
from flotilla._transport.loop_thread import LoopThread
from flotilla.mirror_descriptions import MirrorStatus


class MirrorAdmin:
    """Made by `Admin.mirrors`. Mirror topics have the records and offsets of a topic in another cluster, and reject other writers
    with CONFLICT. `flotilla mirror run` creates and writes them. Each call blocks, and any thread may make it."""

    def __init__(self, admin: aio.MirrorAdmin, thread: LoopThread) -> None:
        self._admin = admin
        self._thread = thread

    def status(self) -> MirrorStatus:
        """Returns the mirror topics that the caller may describe. Brokers of 0.3.0 and older have none."""
        return self._thread.run(self._admin.status())

    def promote(self, topics: str | Collection[str]) -> None:
        """Makes mirror topics writable, and waits up to `request_timeout` until the brokers that respond accept records for them.
        Records that have not been copied stay in the source; `flotilla mirror promote` checks that there are none. A topic that is
        writable already is not an error. Raises UNKNOWN_TOPIC, or TIMEOUT if a broker does not learn of it in time."""
        self._thread.run(self._admin.promote(topics))
