"""Clients log in over TLS, and say why where a handshake fails."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from typing import Any

import grpc
import pytest

from certificates import Authority, Signed
from cluster import TOPIC, Cluster
from flotilla import (
    ClientSettings,
    ErrorCode,
    GroupSettings,
    LogException,
    NotAuthenticated,
    ProducerRecord,
    Security,
    TopicPartition,
)
from flotilla._security.handshake import Finding, Handshake
from flotilla.aio import FlotillaClient

PARTITION = TopicPartition(TOPIC, 0)
RECORD = ProducerRecord(TOPIC, b"v")
AT_ONCE = 10
"""A third of the request timeout."""


@pytest.fixture(scope="module")
def authority(tmp_path_factory: pytest.TempPathFactory) -> Authority:
    return Authority(tmp_path_factory.mktemp("certificates"), "ours")


@pytest.fixture(scope="module")
def good(authority: Authority) -> Signed:
    return authority.sign("good")


@pytest.fixture(scope="module")
def foreign(tmp_path_factory: pytest.TempPathFactory) -> Signed:
    return Authority(tmp_path_factory.mktemp("certificates"), "theirs").sign("foreign")


@pytest.fixture
async def cluster() -> AsyncIterator[Cluster]:
    async with Cluster(2) as started:
        yield started


async def serve(cluster: Cluster, *shown: Signed, clients: Authority | None = None) -> None:
    """Starts the brokers again, each with its certificate; with `clients` they need one of that authority."""
    for broker, own in zip(cluster.brokers, shown):
        await broker.stop()
        pairs = [(own.key.read_bytes(), own.certificate.read_bytes())]
        broker.credentials = grpc.ssl_server_credentials(pairs, clients and clients.file.read_bytes(), clients is not None)
        await broker.start()


def connect(cluster: Cluster, security: Security, **more: Any) -> FlotillaClient:
    return FlotillaClient(
        ClientSettings(cluster.bootstrap, retry_backoff_min=0.01, retry_backoff_max=0.05, security=security, **more)
    )


async def test_every_call_and_stream_carries_the_password(cluster: Cluster, authority: Authority, good: Signed) -> None:
    await serve(cluster, good, good)

    async with connect(cluster, Security(ca_file=authority.file, user="Aladdin", password="open sesame")) as client:
        await client.producer().send_and_wait(RECORD)
        consumer = client.consumer()
        consumer.assign([PARTITION])
        assert [record.value for record in await consumer.poll(AT_ONCE)] == [b"v"]

    names = ("DescribeTopics", "InitProducer", "AppendStream", "ListOffsets", "ReadStream")
    assert set(cluster.calls) == {(name, "Basic QWxhZGRpbjpvcGVuIHNlc2FtZQ==") for name in names}  # from RFC 7617


async def test_a_certificate_logs_in(cluster: Cluster, authority: Authority, good: Signed) -> None:
    await serve(cluster, good, good, clients=authority)
    ann = authority.sign("ann")

    async with connect(cluster, Security(ca_file=authority.file, certificate_file=ann.certificate, key_file=ann.key)) as client:
        await client.admin().describe_topic(TOPIC)

    assert cluster.calls == [("DescribeTopics", None)]


async def test_without_a_file_the_authorities_are_those_of_the_system(
    cluster: Cluster, authority: Authority, good: Signed, monkeypatch: pytest.MonkeyPatch
) -> None:
    await serve(cluster, good, good)
    async with connect(cluster, Security()) as client:
        with pytest.raises(NotAuthenticated, match="signed by 'ours', and this client trusts the system's authorities"):
            await client.admin().describe_topic(TOPIC)

    monkeypatch.setenv("SSL_CERT_FILE", str(authority.file))

    async with connect(cluster, Security()) as client:
        assert (await client.admin().describe_topic(TOPIC)).name == TOPIC


async def test_an_unknown_authority_is_named_to_everybody_at_once(
    cluster: Cluster, authority: Authority, foreign: Signed
) -> None:
    await serve(cluster, foreign, foreign)
    told = "signed by 'theirs', and this client trusts the authorities in '.*ours.pem'"

    async with connect(cluster, Security(ca_file=authority.file)) as client, asyncio.timeout(AT_ONCE):
        with pytest.raises(NotAuthenticated, match=told):
            await client.admin().list_topics()
        with pytest.raises(NotAuthenticated, match=told):
            await client.admin().groups().describe("billing")
        with pytest.raises(NotAuthenticated, match=told):
            await client.producer().send_and_wait(RECORD)
        with pytest.raises(NotAuthenticated, match=told):
            await client.group_consumer(GroupSettings("billing", TOPIC)).poll(60)
        consumer = client.consumer()
        consumer.assign([PARTITION], 0)
        with pytest.raises(NotAuthenticated, match=told):
            await consumer.poll(60)


@pytest.mark.parametrize(
    ("hosts", "days", "told"),
    [
        ("DNS:broker-1,IP:127.0.0.2", 2, "is for 'broker-1', '127.0.0.2', not for '127.0.0.1'"),
        ("IP:127.0.0.1", -1, "has expired: the broker's is valid from .* GMT to .* GMT, and here it is .* GMT"),
    ],
)
async def test_a_certificate_of_another_host_or_time_is_named(
    cluster: Cluster, authority: Authority, hosts: str, days: int, told: str
) -> None:
    unfit = authority.sign("unfit", hosts, days)
    await serve(cluster, unfit, unfit)

    async with connect(cluster, Security(ca_file=authority.file)) as client, asyncio.timeout(AT_ONCE):
        with pytest.raises(NotAuthenticated, match=told):
            await client.admin().list_topics()


async def test_a_bad_certificate_is_named_beside_a_broker_that_is_down(
    cluster: Cluster, authority: Authority, foreign: Signed
) -> None:
    await serve(cluster, foreign)
    await cluster.brokers[1].stop()

    async with connect(cluster, Security(ca_file=authority.file)) as client, asyncio.timeout(AT_ONCE):
        with pytest.raises(NotAuthenticated, match="signed by 'theirs'"):
            await client.admin().list_topics()


async def test_a_bad_certificate_stops_only_what_no_other_broker_can_do(
    cluster: Cluster, authority: Authority, good: Signed, foreign: Signed
) -> None:
    await serve(cluster, foreign, good)

    async with connect(cluster, Security(ca_file=authority.file)) as client, asyncio.timeout(AT_ONCE):
        assert (await client.admin().describe_topic(TOPIC)).name == TOPIC
        consumer = client.consumer()
        consumer.assign([PARTITION], 0)
        with pytest.raises(NotAuthenticated, match="signed by 'theirs'"):
            await consumer.poll(60)
        producer = client.producer()
        with pytest.raises(NotAuthenticated, match="signed by 'theirs'"):
            await producer.send_and_wait(RECORD)

        cluster.elect(1)

        assert (await producer.send_and_wait(RECORD)).offset == 0


async def test_plain_text_is_named_and_tried_again_and_gets_no_password(
    cluster: Cluster, authority: Authority, good: Signed, monkeypatch: pytest.MonkeyPatch
) -> None:
    handshakes: list[Finding | None] = []
    finding = Handshake.finding

    def counted(handshake: Handshake) -> Finding | None:
        handshakes.append(finding(handshake))
        return handshakes[-1]

    monkeypatch.setattr(Handshake, "finding", counted)
    security = Security(ca_file=authority.file, user="ann", password="secret")

    async with connect(cluster, security, request_timeout=1) as client:
        with pytest.raises(LogException, match="speaks plain text, and this client TLS") as failed:
            await client.admin().describe_topic(TOPIC)
        assert failed.value.code is ErrorCode.TIMEOUT
        assert int(failed.value.details["attempts"]) > len(handshakes) == 2
        assert cluster.calls == []
        sent = await client.producer().send(RECORD)

        await serve(cluster, good, good)

        assert (await asyncio.wait_for(sent, AT_ONCE)).offset == 0
