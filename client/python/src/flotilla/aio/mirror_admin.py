"""Describes and promotes mirror topics."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable, Collection

from flotilla._admin import mirror_wire, wire
from flotilla._arguments import checks
from flotilla._transport import methods
from flotilla._transport.calls import BrokerCalls
from flotilla._transport.failure import FailedCall
from flotilla.descriptions import ClusterDescription
from flotilla.errors import ErrorCode, Refused
from flotilla.mirror_descriptions import MirrorStatus
from flotilla.settings import ClientSettings
from flotilla.types import BrokerAddress
from flotilla.v1 import cluster_service_pb2 as cluster
from flotilla.v1 import mirror_service_pb2 as mirror

_FEATURE_LEVEL = 6
_SOURCE_SETTING = "mirror.source.topic.id"
_BROKER_SECONDS = 2  # a broker that is down must not delay a promotion
_POLL_SECONDS = 0.02


class MirrorAdmin:
    """Made by `Admin.mirrors`. Mirror topics have the records and offsets of a topic in another cluster, and reject other writers
    with CONFLICT. `flotilla mirror run` creates and writes them."""

    def __init__(self, settings: ClientSettings, calls: BrokerCalls, unset: Callable[[str, str], Awaitable[object]]) -> None:
        """`unset` takes a topic and the name of a setting to remove from it."""
        self._timeout = settings.request_timeout
        self._calls = calls
        self._unset = unset

    async def status(self) -> MirrorStatus:
        """Returns the mirror topics that the caller may describe. Brokers of 0.3.0 and older have none."""
        # Release 0.2.0 responds to an unknown method as if it were still starting, so the level is checked first.
        if (await self._describe_cluster()).feature_level < _FEATURE_LEVEL:
            return MirrorStatus((), ())
        return mirror_wire.status(await self._calls.at_any(methods.LIST_MIRRORS, mirror.ListMirrorsRequest(), self._timeout))

    async def promote(self, topics: str | Collection[str]) -> None:
        """Makes mirror topics writable, and waits up to `request_timeout` until the brokers that respond accept records for them.
        Records that have not been copied stay in the source; `flotilla mirror promote` checks that there are none. A topic that is
        writable already is not an error. Raises UNKNOWN_TOPIC, or TIMEOUT if a broker does not learn of it in time."""
        names = checks.texts("topics", topics)
        for name in names:
            await self._unset(name, _SOURCE_SETTING)
        now = asyncio.get_running_loop().time
        deadline = now() + self._timeout
        for broker in (await self._describe_cluster()).brokers:
            while await self._still_mirrors(broker.address, names):
                if now() > deadline:
                    raise Refused(
                        ErrorCode.TIMEOUT,
                        f"the topics are promoted, but broker {broker.address} does not know that yet, and rejects their producers;"
                        " check its connection to the others",
                    )
                await asyncio.sleep(_POLL_SECONDS)

    async def _describe_cluster(self) -> ClusterDescription:
        return wire.described_cluster(await self._calls.at_any(methods.DESCRIBE_CLUSTER, cluster.DescribeClusterRequest(), self._timeout))

    async def _still_mirrors(self, broker: BrokerAddress, names: Collection[str]) -> bool:
        try:
            listed = await self._calls.at(broker, methods.LIST_MIRRORS, mirror.ListMirrorsRequest(), _BROKER_SECONDS)
        except FailedCall:  # it serves no producer either, and reads the metadata before it does again
            return False
        return not {each.topic for each in listed.topics}.isdisjoint(names)
