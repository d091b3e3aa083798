"""Whoever lacks a login or a right hears of it at once, wherever a broker says so, and goes on once it has them."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator

import pytest

from cluster import TOPIC, Cluster
from coordinators import Coordinators
from flotilla import (
    ClientSettings,
    ErrorCode,
    GroupSettings,
    NotAuthenticated,
    NotAuthorized,
    ProducerRecord,
    ProducerSettings,
    Refused,
    SecurityDisabled,
    TopicPartition,
    UnknownUser,
)
from flotilla.aio import FlotillaClient, Producer

PARTITION = TopicPartition(TOPIC, 0)
AT_ONCE = 10
"""A third of the shortest timeout."""

CLASSES: dict[ErrorCode, type[Refused]] = {
    ErrorCode.NOT_AUTHENTICATED: NotAuthenticated,
    ErrorCode.NOT_AUTHORIZED: NotAuthorized,
    ErrorCode.SECURITY_DISABLED: SecurityDisabled,
    ErrorCode.UNKNOWN_USER: UnknownUser,
}


@pytest.fixture
async def cluster() -> AsyncIterator[Cluster]:
    async with Cluster(2) as started:
        yield started


@pytest.fixture
async def client(cluster: Cluster) -> AsyncIterator[FlotillaClient]:
    async with FlotillaClient(ClientSettings(cluster.bootstrap, retry_backoff_min=0.01, retry_backoff_max=0.05)) as made:
        yield made


@pytest.fixture
async def producer(client: FlotillaClient) -> Producer:
    return client.producer(ProducerSettings(linger=0, batch_bytes=1024))


async def store(producer: Producer, value: bytes) -> None:
    await asyncio.wait_for(producer.send_and_wait(ProducerRecord(TOPIC, value)), AT_ONCE)


async def refusals(producer: Producer) -> list[tuple[type, str]]:
    """Sends more batches than a window takes, and gives the class and outcome of each one's failure."""
    sent = [await producer.send(ProducerRecord(TOPIC, b"x" * 1024)) for _ in range(8)]
    ends = await asyncio.wait_for(asyncio.gather(*sent, return_exceptions=True), AT_ONCE)
    return [(type(end), end.details["outcome"]) for end in ends if isinstance(end, Refused)]


@pytest.mark.parametrize("code", CLASSES)
async def test_an_admin_asks_once(cluster: Cluster, client: FlotillaClient, code: ErrorCode) -> None:
    cluster.refused["DescribeTopics"] = code

    with pytest.raises(CLASSES[code]) as refused:
        await client.admin().describe_topic(TOPIC)

    assert refused.value.code is code and not refused.value.retriable
    assert len(cluster.calls) == 1


@pytest.mark.parametrize(
    ("call", "code"),
    [
        ("DescribeTopics", ErrorCode.NOT_AUTHENTICATED),
        ("DescribeTopics", ErrorCode.NOT_AUTHORIZED),
        ("InitProducer", ErrorCode.NOT_AUTHENTICATED),
        ("InitProducer", ErrorCode.NOT_AUTHORIZED),
        ("AppendStream", ErrorCode.NOT_AUTHENTICATED),
    ],
)
async def test_records_fail_with_a_refused_call_and_later_ones_are_stored(
    cluster: Cluster, producer: Producer, call: str, code: ErrorCode
) -> None:
    cluster.refused[call] = code
    assert await refusals(producer) == [(CLASSES[code], "not_appended")] * 8

    cluster.refused.clear()
    await store(producer, b"later")

    assert cluster.stored_values() == [b"later"]


async def test_records_fail_with_a_refused_lane_and_a_refused_search_for_the_leader(
    cluster: Cluster, producer: Producer
) -> None:
    cluster.forbidden = True
    assert await refusals(producer) == [(NotAuthorized, "not_appended")] * 8
    assert cluster.append_streams == 1
    cluster.refused["DescribeTopics"] = ErrorCode.NOT_AUTHORIZED
    assert await refusals(producer) == [(NotAuthorized, "not_appended")] * 8

    cluster.forbidden = False
    cluster.refused.clear()
    await store(producer, b"later")

    assert cluster.stored_values() == [b"later"]


async def test_records_behind_a_refused_batch_fail_with_it(cluster: Cluster, producer: Producer) -> None:
    await store(producer, b"before")
    cluster.appends.append(lambda append: append.refuse(ErrorCode.NOT_AUTHORIZED))

    assert await refusals(producer) == [(NotAuthorized, "not_appended")] * 8

    await store(producer, b"later")
    assert cluster.stored_values() == [b"before", b"later"]


@pytest.mark.parametrize(
    ("call", "code", "start"),
    [
        ("DescribeTopics", ErrorCode.NOT_AUTHORIZED, 0),
        ("DescribeTopics", ErrorCode.NOT_AUTHENTICATED, "earliest"),
        ("ListOffsets", ErrorCode.NOT_AUTHENTICATED, "earliest"),
        ("ReadStream", ErrorCode.NOT_AUTHENTICATED, 0),
        (None, ErrorCode.NOT_AUTHORIZED, 0),
        (None, ErrorCode.NOT_AUTHORIZED, "earliest"),
    ],
)
async def test_a_poll_raises_and_reads_on_after_a_seek(
    cluster: Cluster, client: FlotillaClient, call: str | None, code: ErrorCode, start: int | str
) -> None:
    """Without a call it is the partition that is refused."""
    async with FlotillaClient(cluster.bootstrap) as other:
        await store(other.producer(), b"v")
    cluster.refused = {call: code} if call else {}
    cluster.forbidden = call is None
    consumer = client.consumer()
    consumer.assign([PARTITION], start)
    with pytest.raises(CLASSES[code]):
        await consumer.poll(AT_ONCE)

    cluster.refused.clear()
    cluster.forbidden = False
    consumer.seek(PARTITION, start)

    assert [record.value for record in await consumer.poll(AT_ONCE)] == [b"v"]


@pytest.mark.parametrize("code", [ErrorCode.NOT_AUTHENTICATED, ErrorCode.NOT_AUTHORIZED])
async def test_a_member_that_is_refused_raises_and_closes(code: ErrorCode) -> None:
    async with Coordinators(2) as coordinators, FlotillaClient(coordinators.bootstrap) as client, asyncio.timeout(AT_ONCE):
        async with client.group_consumer(GroupSettings("billing", TOPIC)) as member:
            (await coordinators.joined()).end(coordinators.refusal(code))

            with pytest.raises(CLASSES[code]):
                await member.poll(60)
