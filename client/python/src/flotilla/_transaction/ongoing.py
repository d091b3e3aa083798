"""The writes of one transaction: how many have no result yet, and the first failure."""

from __future__ import annotations

import asyncio
import threading
from collections.abc import Iterable, Iterator, Mapping
from concurrent.futures import Future
from contextlib import contextmanager

from flotilla._arguments import checks
from flotilla._group.committer import commit_requests, offsets_to_commit
from flotilla.errors import ErrorCode, LogException, Refused
from flotilla.group_descriptions import CommittedOffset
from flotilla.types import RecordMetadata, TopicPartition
from flotilla.v1.group_service_pb2 import CommitOffsetsRequest


class OngoingTransaction:
    """Created on the event loop; any thread may write."""

    def __init__(self) -> None:
        self._loop = asyncio.get_running_loop()
        self._lock = threading.Lock()
        self._pending = 0
        self._closed = False
        self.is_written = False
        self.commits: list[CommitOffsetsRequest] = []
        self.failure: LogException | None = None
        self.settled = asyncio.Event()
        """Set once a write has failed, or the transaction is closed and every write has its result."""

    @property
    def has_pending(self) -> bool:
        return self._pending > 0

    @contextmanager
    def sending(self) -> Iterator[None]:
        """Surrounds a send, whose future the caller then gives to `track`."""
        with self._lock:
            self._write()
            self._pending += 1
        try:
            yield
        except BaseException as failure:
            self._finish(failure)
            raise

    def track(self, delivery: Future[RecordMetadata] | asyncio.Future[RecordMetadata]) -> None:
        delivery.add_done_callback(
            lambda _: self._finish(asyncio.CancelledError() if delivery.cancelled() else delivery.exception())
        )

    def _finish(self, failure: BaseException | None) -> None:
        with self._lock:
            self._pending -= 1
            if failure is not None and self.failure is None:
                self.failure = _as_log_exception(failure)
            self._notify()

    def commit_offsets(self, group: str, offsets: Mapping[TopicPartition, CommittedOffset | int]) -> None:
        self.add(commit_requests(checks.text("group", group), None, offsets_to_commit(offsets)))

    def add(self, commits: Iterable[CommitOffsetsRequest]) -> None:
        with self._lock:
            for commit in commits:
                self._write()
                self.commits.append(commit)

    def _write(self) -> None:
        if self._closed:
            raise RuntimeError("the transaction has ended; use it only inside its `with` block")
        self.is_written = True

    def close(self) -> None:
        """Takes no more writes."""
        with self._lock:
            self._closed = True
            self._notify()

    def _notify(self) -> None:
        if self._closed and (self._pending == 0 or self.failure is not None):
            self._loop.call_soon_threadsafe(self.settled.set)


def _as_log_exception(failure: BaseException) -> LogException:
    if isinstance(failure, LogException):
        return failure
    return Refused(ErrorCode.TRANSACTION_ABORTABLE, f"a record was not sent: {failure!r}")
