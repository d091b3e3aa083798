"""Appends that name the end offset that they expect."""

import asyncio
import random
from concurrent.futures import ThreadPoolExecutor

import pytest

from flotilla import ClientSettings, EndOffsetMismatch, ErrorCode, FlotillaClient, LogException, ProducerRecord, TopicPartition, aio
from flotilla._producer import conditional
from flotilla._record.batch import RecordBatch
from flotilla._transport import methods
from flotilla._transport.calls import BrokerCalls
from flotilla._transport.failure import FailedCall, Failure
from flotilla.v1 import producer_service_pb2


@pytest.fixture
def partition(new_topic):
    return TopicPartition(new_topic(), 0)


def records(partition, *values):
    return [ProducerRecord(partition.topic, value) for value in values]


def stored(client, partition):
    with client.consumer() as consumer:
        consumer.assign([partition])
        end = consumer.end_offsets([partition])[partition]
        read = []
        while consumer.position(partition) < end:
            read += consumer.poll(1)
        return read


def values(client, partition):
    return [record.value.decode() for record in stored(client, partition)]


class Network:
    """Carries the clients' Append calls to real brokers. Each fault in `faults` replaces one call, and gets the function that makes it."""

    def __init__(self, monkeypatch):
        self.faults = []
        self.batches = []
        at = BrokerCalls.at

        async def intercepted(calls, broker, method, request, timeout):
            if method is not methods.APPEND:
                return await at(calls, broker, method, request, timeout)
            self.batches.append(RecordBatch.at(request.conditional.record_batch, 0))

            def call(changed=request):
                return at(calls, broker, method, changed, timeout)

            return await (self.faults.pop(0)(call, request) if self.faults else call())

        monkeypatch.setattr(BrokerCalls, "at", intercepted)


@pytest.fixture
def network(monkeypatch):
    return Network(monkeypatch)


def test_records_are_appended_only_at_the_expected_offset(client, partition):
    first = ProducerRecord(partition.topic, "a", key="k", headers={"h": None}, partition=0, timestamp_millis=7)
    assert client.append_at(partition, 0, [first, *records(partition, "b")]) == 2

    for wrong in (0, 1, 3, (1 << 63) - 1):
        with pytest.raises(EndOffsetMismatch, match=f"ends at offset 2, not at {wrong}") as mismatch:
            client.append_at(partition, wrong, records(partition, "x"))
        assert (mismatch.value.expected_end_offset, mismatch.value.end_offset) == (wrong, 2)

    assert client.append_at(partition, 2, records(partition, "c")) == 3
    assert values(client, partition) == ["a", "b", "c"]
    assert stored(client, partition)[0][1:] == (0, 7, b"k", b"a", (("h", None),))


def test_one_of_racing_threads_wins_each_offset(client, partition, network):
    def race(writer):
        won, end = {}, 0
        while end < 50:
            try:
                end = client.append_at(partition, end, records(partition, f"{writer}"))
                won[end - 1] = f"{writer}"
            except EndOffsetMismatch as lost:
                end = lost.end_offset
        return won

    with ThreadPoolExecutor(6) as threads:
        won = sorted(pair for each in threads.map(race, range(6)) for pair in each.items())

    assert won == list(enumerate(values(client, partition))) and len(won) == 50
    assert len({batch.producer_id for batch in network.batches}) <= 6


async def test_the_retry_of_a_success_succeeds_although_the_partition_has_grown(brokers, client, partition, network):
    async with aio.FlotillaClient(brokers.bootstrap) as writer:

        async def lose_response(call, _):
            await call()
            await writer.append_at(partition, 3, records(partition, "other"))
            raise FailedCall(Failure.of(ErrorCode.BROKER_NOT_AVAILABLE, "the connection broke"))

        await writer.append_at(partition, 0, records(partition, "first"))
        network.faults.append(lose_response)

        assert await writer.append_at(partition, 1, records(partition, "a", "b")) == 3

    assert values(client, partition) == ["first", "a", "b", "other"]


@pytest.mark.parametrize("ending", ["cancellation", "timeout"])
async def test_an_append_is_no_duplicate_of_one_whose_outcome_was_unknown(brokers, client, partition, network, ending):
    client.append_at(partition, 0, records(partition, "first"))
    appended = asyncio.Event()

    async def withhold_response(call, _):
        await call()
        appended.set()
        await asyncio.sleep(settings.request_timeout)
        raise FailedCall(Failure.of(ErrorCode.TIMEOUT, "no response"))

    settings = ClientSettings(brokers.bootstrap, request_timeout=3)
    async with aio.FlotillaClient(settings) as writer:
        network.faults.append(withhold_response)
        unknown = asyncio.create_task(writer.append_at(partition, 1, records(partition, "unknown")))
        await asyncio.wait_for(appended.wait(), 30)
        if ending == "cancellation":
            unknown.cancel()
        with pytest.raises(asyncio.CancelledError if ending == "cancellation" else LogException):
            await unknown

        with pytest.raises(EndOffsetMismatch):
            await writer.append_at(partition, 1, records(partition, "stale"))
        assert await writer.append_at(partition, 2, records(partition, "next")) == 3

    assert values(client, partition) == ["first", "unknown", "next"]


def test_an_id_is_replaced_when_its_epochs_are_used_up(brokers, partition, network, monkeypatch):
    monkeypatch.setattr(conditional, "_EPOCH_MAX", 2)
    with FlotillaClient(brokers.bootstrap) as writer:
        for end in range(30):
            assert writer.append_at(partition, end, records(partition, "a")) == end + 1

    identities = dict.fromkeys((batch.producer_id, batch.producer_epoch) for batch in network.batches)
    assert [epoch for _, epoch in identities] == [0, 1, 2] * 10


def test_a_broker_that_does_not_see_the_payload_is_reported_as_too_old(client, partition, network):
    client.append_at(partition, 0, records(partition, "first"))
    network.faults.append(lambda call, request: call(producer_service_pb2.AppendRequest(partition=request.partition)))

    with pytest.raises(LogException, match="UNSUPPORTED_VERSION.*upgrade the brokers"):
        client.append_at(partition, 1, records(partition, "a"))


def test_records_that_do_not_fit_one_batch_are_all_rejected(brokers, client, partition):
    noise = random.Random(1).randbytes(400_000)
    with pytest.raises(LogException, match="RECORD_TOO_LARGE"):
        client.append_at(partition, 0, records(partition, noise, noise, noise))
    with pytest.raises(LogException, match="RECORD_TOO_LARGE: only 41 of the records fit"):
        client.append_at(partition, 0, records(partition, noise) * 420)
    with FlotillaClient(ClientSettings(brokers.bootstrap, message_bytes_max=2 << 20)) as limited:
        with pytest.raises(LogException, match="RECORD_TOO_LARGE: only 5 of the records fit"):
            limited.append_at(partition, 0, records(partition, noise) * 6)

    assert stored(client, partition) == []


def test_a_generator_of_records_may_call_the_client(client, partition):
    names = (ProducerRecord(partition.topic, client.admin().describe_topic(partition.topic).name) for _ in range(2))

    assert client.append_at(partition, 0, names) == 2


def test_invalid_arguments_are_named(brokers, client):
    orders = TopicPartition("orders", 0)
    record = ProducerRecord("orders", "a")
    for arguments, kind, message in [
        ((orders, -1, [record]), ValueError, "expected_end_offset -1 is negative"),
        ((orders, "0", [record]), TypeError, "expected_end_offset"),
        (("orders", 0, [record]), TypeError, "expected a TopicPartition"),
        ((orders, 0, []), ValueError, "at least one record"),
        ((orders, 0, record), TypeError, "a list of ProducerRecords"),
        ((orders, 0, [b"a"]), TypeError, "expected a ProducerRecord"),
        ((orders, 0, [ProducerRecord("other", "a")]), ValueError, "is not for orders-0"),
        ((orders, 0, [ProducerRecord("orders", "a", partition=1)]), ValueError, "is not for orders-0"),
    ]:
        with pytest.raises(kind, match=message):
            client.append_at(*arguments)

    closed = FlotillaClient(brokers.bootstrap)
    closed.close()
    with pytest.raises(RuntimeError, match="closed"):
        closed.append_at(orders, 0, [record])
