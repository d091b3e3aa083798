"""What a producer does when brokers refuse, keep silent or lose answers: each record once, in order, or an error."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Callable

import pytest

from cluster import TOPIC, Append, Cluster
from flotilla import (
    BrokerAddress,
    ClientSettings,
    Compression,
    ErrorCode,
    LogException,
    ProducerRecord,
    ProducerSettings,
    RecordHeader,
    RecordMetadata,
)
from flotilla._producer import accumulator, sender
from flotilla._transport.failure import Failure
from flotilla.aio import FlotillaClient, Producer
from flotilla.aio import producer as aio_producer

ATTEMPT_TIMEOUT = 3.0
SETTINGS = ProducerSettings(linger=0, compression=Compression.NONE, delivery_timeout=20)


def hasty(cluster: Cluster) -> ClientSettings:
    return ClientSettings(
        cluster.bootstrap,
        attempt_timeout=ATTEMPT_TIMEOUT,
        leader_check_interval=0.1,
        retry_backoff_min=0.01,
        retry_backoff_max=0.05,
        topic_grace=0.2,
    )


@pytest.fixture
async def cluster() -> AsyncIterator[Cluster]:
    async with Cluster(2) as started:
        yield started


@pytest.fixture
async def producer(cluster: Cluster) -> AsyncIterator[Producer]:
    async with FlotillaClient(hasty(cluster)) as client:
        async with client.producer(SETTINGS) as made:
            yield made


async def send(producer: Producer, count: int, first: int = 0) -> list[asyncio.Future[RecordMetadata]]:
    """Numbered records, each in a batch of its own once the producer has its identity."""
    sent = []
    for number in range(first, first + count):
        sent.append(await producer.send(ProducerRecord(TOPIC, b"%d" % number)))
        await asyncio.sleep(0)  # lets the sender take it
    return sent


async def stored(sent: list[asyncio.Future[RecordMetadata]]) -> list[RecordMetadata]:
    return await asyncio.wait_for(asyncio.gather(*sent), 20)


def values(count: int) -> list[bytes]:
    return [b"%d" % number for number in range(count)]


async def test_a_broker_that_denies_to_lead_and_names_itself_is_left(cluster: Cluster, producer: Producer) -> None:
    cluster.leader, cluster.cut_off = 1, 0  # which is asked first

    assert [at.offset for at in await stored(await send(producer, 5))] == list(range(5))


async def test_a_topic_is_found_of_which_the_first_broker_has_yet_to_hear(cluster: Cluster, producer: Producer) -> None:
    cluster.leader, cluster.unaware = 1, 0  # which is asked first

    assert [at.offset for at in await stored(await send(producer, 5))] == list(range(5))


async def test_a_named_leader_is_followed(cluster: Cluster, producer: Producer) -> None:
    cluster.named = 1  # who does not lead

    assert [at.offset for at in await stored(await send(producer, 5))] == list(range(5))
    assert cluster.stored_values() == values(5)


async def test_a_leader_that_is_deposed_with_batches_on_their_way(cluster: Cluster, producer: Producer) -> None:
    await stored(await send(producer, 1))
    cluster.elect(1)
    for _ in range(3):
        cluster.appends.append(lambda append: append.refuse(ErrorCode.NOT_LEADER))
    cluster.appends.append(Append.store)

    sent = await stored(await send(producer, 5, first=1))

    assert [at.offset for at in sent] == list(range(1, 6))
    assert cluster.stored_values() == values(6)


async def test_a_batch_whose_answer_is_lost_is_stored_once(cluster: Cluster, producer: Producer) -> None:
    await stored(await send(producer, 1))
    cluster.appends.append(Append.lose_answer)

    sent = await stored(await send(producer, 4, first=1))

    assert cluster.stored_values() == values(5)
    assert [at.offset for at in sent] == [1, 2, 3, 4]
    assert sent[0].duplicate and not sent[3].duplicate


@pytest.mark.parametrize("code", [ErrorCode.OVERLOADED, ErrorCode.TIMEOUT, ErrorCode.DISK_FULL, ErrorCode.NO_QUORUM])
async def test_a_refusal_that_time_may_change_is_tried_again_in_order(
    cluster: Cluster, producer: Producer, code: ErrorCode
) -> None:
    await stored(await send(producer, 1))
    cluster.appends.append(lambda append: append.refuse(code))

    await stored(await send(producer, 5, first=1))

    assert cluster.stored_values() == values(6)


async def test_a_refused_record_does_not_hold_up_those_behind(cluster: Cluster, producer: Producer) -> None:
    await stored(await send(producer, 1))
    cluster.appends.append(lambda append: append.refuse(ErrorCode.INVALID_RECORD))

    refused, *others = await send(producer, 4, first=1)

    with pytest.raises(LogException, match="is not stored") as failure:
        await refused
    assert failure.value.code is ErrorCode.INVALID_RECORD
    assert [at.offset for at in await stored(others)] == [1, 2, 3]
    assert cluster.stored_values() == [b"0", b"2", b"3", b"4"]
    assert cluster.producer_ids == 2


async def test_a_partition_that_forgot_the_producer_gets_everything_under_another_id(
    cluster: Cluster, producer: Producer
) -> None:
    await stored(await send(producer, 1))
    cluster.appends.append(lambda append: append.refuse(ErrorCode.UNKNOWN_PRODUCER))

    await stored(await send(producer, 3, first=1))

    assert cluster.stored_values() == values(4)
    assert cluster.producer_ids == 2


async def test_the_log_append_time_replaces_the_timestamps_of_the_records(cluster: Cluster, producer: Producer) -> None:
    def stamp(append: Append) -> None:
        append.store()
        assert append.answer is not None
        append.answer.ack.log_append_time_millis = 1234

    cluster.appends.append(stamp)

    assert [at.timestamp_millis for at in await stored(await send(producer, 1))] == [1234]


async def test_what_waits_goes_to_a_topic_that_was_created_again(cluster: Cluster, producer: Producer) -> None:
    await stored(await send(producer, 2))

    def delete_and_create(append: Append) -> None:
        append.lose_answer()
        cluster.create_anew()

    cluster.appends.append(delete_and_create)

    assert [at.offset for at in await stored(await send(producer, 3, first=2))] == [0, 1, 2]
    assert cluster.stored_values() == [b"2", b"3", b"4"]
    assert cluster.producer_ids == 2


async def test_a_limit_that_is_lowered_makes_smaller_batches(cluster: Cluster) -> None:
    """In order, and each record once; only one that alone is too large fails."""
    async with FlotillaClient(hasty(cluster)) as client:
        async with client.producer(ProducerSettings(linger=10, compression=Compression.NONE)) as producer:
            await producer.send(ProducerRecord(TOPIC, b"0"))
            await producer.flush()
            cluster.batch_bytes_max = 2_000
            sizes = [100, 900, 900, 900, 3_000, 100, 900, 900, 900]
            sent = [await producer.send(ProducerRecord(TOPIC, b"%d" % size * (size // 3))) for size in sizes]
            await producer.flush()

            with pytest.raises(LogException, match="is not stored") as failure:
                await sent.pop(4)
            assert failure.value.code is ErrorCode.RECORD_TOO_LARGE
            assert [at.offset for at in await stored(sent)] == list(range(1, 9))
            assert cluster.producer_ids == 3, "one for each refusal"
            later = [await producer.send(ProducerRecord(TOPIC, b"v" * 900)) for _ in range(9)]
            await producer.flush()
            assert [at.offset for at in await stored(later)] == list(range(9, 18))
            assert cluster.producer_ids == 3, "it knows the limit by now"


async def test_a_batch_that_may_be_stored_is_not_cut(cluster: Cluster, producer: Producer) -> None:
    await stored(await send(producer, 1))
    cluster.appends.append(Append.lose_answer)
    cluster.appends.append(lambda append: append.refuse(ErrorCode.RECORD_TOO_LARGE, max_bytes=1_024))
    sent = [await producer.send(ProducerRecord(TOPIC, b"%d" % number * 400)) for number in range(1, 5)]

    for failed in sent:
        with pytest.raises(LogException, match="may be stored"):
            await asyncio.wait_for(failed, 20)
    assert len(cluster.stored_values()) == 5


async def test_a_partition_that_was_forgotten_begins_under_another_identity(
    cluster: Cluster, producer: Producer, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(sender, "_IDLE_MAX", 0.05)
    await stored(await send(producer, 1))
    async with asyncio.timeout(10):
        while producer._core._senders:
            await asyncio.sleep(0.01)

    assert [at.offset for at in await stored(await send(producer, 2, first=1))] == [1, 2]
    assert cluster.stored_values() == values(3)
    assert cluster.producer_ids == 2


async def test_a_partition_whose_topic_is_gone_is_forgotten(cluster: Cluster, producer: Producer) -> None:
    await stored(await send(producer, 1))
    (idle,) = producer._core._senders.values()

    idle.on_closed(Failure.of(ErrorCode.UNKNOWN_TOPIC, "as scripted"), BrokerAddress("127.0.0.1", 1))

    assert not producer._core._senders
    assert [at.offset for at in await stored(await send(producer, 1, first=1))] == [1]


async def test_a_broker_without_lanes_gets_a_stream_for_each_partition(cluster: Cluster, producer: Producer) -> None:
    cluster.knows_lanes = False

    assert [at.offset for at in await stored(await send(producer, 5))] == list(range(5))


async def test_one_that_is_told_to_go_away_goes_to_the_leader(cluster: Cluster, producer: Producer) -> None:
    def hand_over(append: Append) -> None:
        cluster.elect(1)
        append.send_away()

    cluster.appends.append(hand_over)

    assert (await stored(await send(producer, 3)))[0].leader_epoch == 2
    assert cluster.stored_values() == values(3)


@pytest.mark.parametrize("elected", [True, False])
async def test_a_silent_leader_is_left(cluster: Cluster, producer: Producer, elected: bool) -> None:
    """As soon as others name another one, or else when it has owed an answer for too long."""

    def fall_silent(append: Append) -> None:
        append.keep_silent()
        if elected:
            cluster.elect(1)

    cluster.appends.append(fall_silent)
    began = asyncio.get_running_loop().time()

    await stored(await send(producer, 1))

    took = asyncio.get_running_loop().time() - began
    assert (took < ATTEMPT_TIMEOUT) == elected
    assert cluster.stored_values() == values(1)


async def test_brokers_that_restart_are_found_again(cluster: Cluster, producer: Producer) -> None:
    await stored(await send(producer, 1))
    for broker in cluster.brokers:
        await broker.stop()
    later = await producer.send(ProducerRecord(TOPIC, b"1"))
    await asyncio.sleep(0)
    for broker in cluster.brokers:
        await broker.start()

    await stored([later])

    assert cluster.stored_values() == values(2)


@pytest.mark.parametrize(
    "behave, outcome",
    [
        (Append.keep_silent, "unknown"),
        (lambda append: append.refuse(ErrorCode.OVERLOADED), "not_appended"),
        (lambda append: append.refuse(ErrorCode.NO_QUORUM), "unknown"),
    ],
)
async def test_what_is_not_acknowledged_in_time_fails_and_says_whether_it_may_be_stored(
    cluster: Cluster, behave: Callable[[Append], None], outcome: str
) -> None:
    cluster.appends.append(behave)
    settings = ProducerSettings(linger=0, delivery_timeout=1.0)
    # After one refusal the time is over before the next attempt.
    patient = ClientSettings(cluster.bootstrap, retry_backoff_min=60, retry_backoff_max=60)
    async with FlotillaClient(patient) as client:
        async with client.producer(settings) as producer:
            with pytest.raises(LogException, match="delivery timeout of 1 s") as failure:
                await producer.send_and_wait(ProducerRecord(TOPIC, b"v"))
    assert failure.value.code is ErrorCode.TIMEOUT
    assert failure.value.details["outcome"] == outcome


async def test_a_topic_that_is_deleted_fails_its_records(cluster: Cluster, producer: Producer) -> None:
    await stored(await send(producer, 1))
    cluster.knows_topic = False

    def end_stream(append: Append) -> None:
        append.breaks = True

    cluster.appends.extend([end_stream] * 1_000)
    with pytest.raises(LogException) as failure:
        await asyncio.wait_for(producer.send_and_wait(ProducerRecord(TOPIC, b"v")), 10)
    assert failure.value.code is ErrorCode.UNKNOWN_TOPIC
    cluster.appends.clear()


def unencodable() -> ProducerRecord:
    """One that got past every check."""
    record = ProducerRecord(TOPIC, b"bad")
    object.__setattr__(record, "headers", (RecordHeader("trace", 7),))  # type: ignore[arg-type]
    return record


async def test_a_record_that_breaks_the_client_fails_alone(
    cluster: Cluster, producer: Producer, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(accumulator, "size_of", lambda record: 100)
    monkeypatch.setattr(aio_producer, "size_of", lambda record: 100)

    sent = [await producer.send(record) for record in (ProducerRecord(TOPIC, b"0"), unencodable(), ProducerRecord(TOPIC, b"1"))]
    await asyncio.wait_for(producer.flush(), 10)

    with pytest.raises(LogException, match="INTERNAL.*TypeError.*is not stored"):
        await stored([sent[1]])
    assert [at.offset for at in await stored([sent[0], sent[2]])] == [0, 1]
    assert producer._core.budget.bytes_taken == 0


@pytest.mark.parametrize("where", ["_producer.pending.PendingBatch.number", "_producer.lanes.AppendStreams.open"])
async def test_a_fault_in_the_sender_ends_its_records_and_no_others(
    cluster: Cluster, producer: Producer, monkeypatch: pytest.MonkeyPatch, where: str
) -> None:
    def fail(*_: object) -> None:
        raise MemoryError("as scripted")

    with monkeypatch.context() as broken:
        broken.setattr(f"flotilla.{where}", fail)
        with pytest.raises(LogException, match="INTERNAL.*MemoryError.*as scripted"):
            await asyncio.wait_for(producer.send_and_wait(ProducerRecord(TOPIC, b"bad")), 10)

    assert [at.offset for at in await stored(await send(producer, 2))] == [0, 1]


async def test_a_fault_while_the_topic_is_looked_up_ends_its_records(
    cluster: Cluster, producer: Producer, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def fail(*_: object) -> None:
        raise MemoryError("as scripted")

    with monkeypatch.context() as broken:
        broken.setattr("flotilla._metadata.cache.MetadataCache.look_up", fail)
        with pytest.raises(LogException, match="INTERNAL.*MemoryError"):
            await asyncio.wait_for(producer.send_and_wait(ProducerRecord(TOPIC, b"bad")), 10)

    assert [at.offset for at in await stored(await send(producer, 2))] == [0, 1]
