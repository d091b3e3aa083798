"""The brokers a call that any of them can answer may go to. Pure."""

from __future__ import annotations

from collections.abc import Iterable

from flotilla._transport.failure import Failure
from flotilla.errors import ErrorCode
from flotilla.types import BrokerAddress


class BrokerDirectory:
    """Those the cluster named last, and the bootstrap addresses."""

    def __init__(self, bootstrap: Iterable[BrokerAddress]) -> None:
        self._bootstrap = tuple(bootstrap)
        self._named: tuple[BrokerAddress, ...] = ()
        self._named_at_version = 0
        self._start = 0
        self._other_servers: set[BrokerAddress] = set()
        self._unreached: set[BrokerAddress] = set()
        """Those that could not be asked since any broker answered last."""

    def learn(self, brokers: Iterable[BrokerAddress], metadata_version: int = 0) -> None:
        """Replaces what the cluster named before; no broker at all is ignored, and so is what was told from an older version
        of the metadata, 0 for one that is not known."""
        named = tuple(brokers)
        if named and (metadata_version == 0 or metadata_version >= self._named_at_version):
            self._named = named
            self._named_at_version = metadata_version

    def begin_anew(self) -> None:
        """The cluster's metadata has begun anew, with lower versions."""
        self._named_at_version = 0

    def in_order(self) -> list[BrokerAddress]:
        """Every known broker once, in the order in which to try them: those that failed last come last."""
        brokers = self._all()
        start = self._start % len(brokers)
        return brokers[start:] + brokers[:start]

    def failed(self, broker: BrokerAddress) -> None:
        """Lets later calls begin behind this broker, if they would begin with it."""
        brokers = self._all()
        if brokers[self._start % len(brokers)] == broker:
            self._start = (self._start + 1) % len(brokers)

    def judged(self, broker: BrokerAddress, failure: Failure) -> Failure:
        """Judges a broker's failure by what is known of the others. An address that leads to no gRPC server is a reason to go
        on to the next one; once all are like that, waiting does not help, and the failure is final."""
        if not failure.is_of_other_server:
            self._other_servers.discard(broker)
            return failure
        self._other_servers.add(broker)
        if not self._other_servers.issuperset(self._all()):
            return failure
        self._other_servers.clear()  # the next call tries them all once more, the others first
        self.failed(broker)
        return failure.as_final()

    def judged_among_all(self, broker: BrokerAddress, failure: Failure) -> Failure:
        """Judges the failure of a call that another broker could answer too. A certificate that is not accepted is final once
        no other broker is left to ask."""
        if not failure.is_of_handshake:
            if failure.code in (ErrorCode.BROKER_NOT_AVAILABLE, ErrorCode.TIMEOUT):
                self._unreached.add(broker)
            else:
                self.reached()
            return failure
        self._unreached.add(broker)
        if not self._unreached.issuperset(self._all()):
            return failure.as_retriable()
        self._unreached.clear()  # the next call tries them all once more
        return failure

    def reached(self) -> None:
        """A broker has answered."""
        self._unreached.clear()

    def _all(self) -> list[BrokerAddress]:
        return list(dict.fromkeys(self._named + self._bootstrap))
