"""Explains calls that found no TLS connection, with a handshake to each broker every few seconds at most."""

from __future__ import annotations

import asyncio
import logging
from typing import NamedTuple

from flotilla._security.credentials import Credentials
from flotilla._security.handshake import Finding, Handshake
from flotilla._transport.tasks import Tasks
from flotilla.types import BrokerAddress

_LOG = logging.getLogger("flotilla")

_INTERVAL = 5.0
"""A finding stands for so many seconds after its handshake began."""

_NOT_CONNECTED = "failed to connect"
_NOT_REACHED = ("connection refused", "timeout", "timed out", "unreachable", "no route")
"""What gRPC says of connections that failed before TLS."""


class _Check(NamedTuple):
    began_at: float
    finding: asyncio.Task[Finding | None]


class HandshakeChecks:
    """Confined to its event loop; a handshake runs on another thread, for `timeout` seconds at most."""

    def __init__(self, credentials: Credentials, timeout: float, tasks: Tasks) -> None:
        self._credentials = credentials
        self._timeout = timeout
        self._tasks = tasks
        self._checks: dict[BrokerAddress, _Check] = {}

    async def explain(self, broker: BrokerAddress, description: str, patience: float) -> Finding | None:
        """Tells what is behind gRPC's `description` of a failure, if it is TLS. A handshake that takes more than `patience`
        seconds goes on, for the next attempt."""
        said = description.lower()
        if _NOT_CONNECTED not in said or any(words in said for words in _NOT_REACHED):
            return None
        finding = self._check_of(broker).finding
        await asyncio.wait((finding,), timeout=patience)
        return finding.result() if finding.done() and not finding.cancelled() else None

    def _check_of(self, broker: BrokerAddress) -> _Check:
        now = asyncio.get_running_loop().time()
        self._checks = {
            at: check for at, check in self._checks.items() if not check.finding.done() or now - check.began_at < _INTERVAL
        }
        if broker not in self._checks:
            self._checks[broker] = _Check(now, self._tasks.start(self._find(broker)))
        return self._checks[broker]

    async def _find(self, broker: BrokerAddress) -> Finding | None:
        try:
            finding = await asyncio.to_thread(Handshake(broker, self._credentials, self._timeout).finding)
        except RuntimeError:  # a program that is ending gets no thread
            return None
        if finding is not None:  # whoever goes on to another broker, or tries again, would not hear of it
            _LOG.warning("no TLS with a broker: %s", finding.message)
        return finding
