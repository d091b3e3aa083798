"""Mirror topics, which the tests write as a mirror does."""

import struct
from datetime import timedelta

import grpc
import pytest
from conftest import await_condition

from flotilla import (
    ErrorCode,
    GroupSettings,
    LogException,
    MirrorProgress,
    MirrorState,
    MirrorTopic,
    ProducerRecord,
    ProducerSettings,
    StoppedPartition,
    TopicPartition,
    aio,
)
from flotilla._record import varint
from flotilla._record.batch import ATTRIBUTES_AT, HEADER, HEADER_BYTES, LENGTH_OVERHEAD_BYTES, MAGIC
from flotilla._record.crc32c import crc32c
from flotilla._transport.methods import Method
from flotilla.v1 import common_pb2
from flotilla.v1 import mirror_service_pb2 as mirror

SOURCE = "0123456789abcdef0123456789abcdef"
FAR = 1 << 40
BATCH_OFFSETS_MAX = (1 << 31) - 1

APPEND = Method("MirrorService", "AppendMirrored", mirror.AppendMirroredRequest, mirror.AppendMirroredResponse)
ADVANCE = Method("MirrorService", "AdvanceMirrorStart", mirror.AdvanceMirrorStartRequest, mirror.AdvanceMirrorStartResponse)
REPORT = Method("MirrorService", "ReportMirror", mirror.ReportMirrorRequest, mirror.ReportMirrorResponse)


@pytest.fixture
def partition(client, new_topic):
    topic = new_topic(**{"mirror.source.topic.id": SOURCE})
    yield TopicPartition(topic, 0)
    client.admin().delete_topic_now(topic)


def call(address, method, request):
    with grpc.insecure_channel(str(address), options=[("grpc.enable_http_proxy", 0)]) as channel:
        return method.unary(channel)(request, timeout=30)


def call_leader(client, partition, method, **fields):
    request = method.request(partition=common_pb2.TopicPartition(topic=partition.topic), source_topic_id=SOURCE, **fields)

    def succeeds():
        leader = client.admin().describe_topic(partition.topic).partitions[0].leader_broker_id
        addresses = [broker.address for broker in client.admin().describe_cluster().brokers if broker.broker_id == leader]
        try:
            return [call(address, method, request) for address in addresses] != []
        except grpc.RpcError as failure:
            if failure.code() is not grpc.StatusCode.UNAVAILABLE:
                raise
            return False

    await_condition(method.name, succeeds)


def batch(base_offset, end_offset, offsets=()):
    """Covers the offsets from base to end, and has records at some of them. Each record's value is its offset."""
    records = bytearray()
    for offset in offsets:
        value = b"%d" % offset
        body = bytearray(1)
        for number in (0, offset - base_offset, -1, len(value)):
            varint.append(body, number)
        body += value + b"\0"
        varint.append(records, len(body))
        records += body
    length = HEADER_BYTES + len(records) - LENGTH_OVERHEAD_BYTES
    millis = 1_000 if offsets else -1
    header = HEADER.pack(base_offset, length, -1, MAGIC, 0, 0, end_offset - base_offset - 1, millis, millis, -1, -1, -1, len(offsets))
    checked = header[ATTRIBUTES_AT:] + records
    return header[: ATTRIBUTES_AT - 4] + struct.pack(">I", crc32c(checked)) + checked


def read_to(consumer, partition, end):
    read = []

    def reached():
        read.extend(consumer.poll(0.2))
        return partition in consumer.assignment and consumer.position(partition) == end

    await_condition(f"offset {end}", reached)
    assert [int(record.value) for record in read] == [record.offset for record in read]
    return [record.offset for record in read]


def test_gaps_batches_without_records_and_large_offsets_are_read(client, partition):
    later = FAR + 10 + BATCH_OFFSETS_MAX
    last = later + BATCH_OFFSETS_MAX - 1
    end = last + 100
    offsets = [FAR + 2, FAR + 3, FAR + 9, later, last]
    call_leader(client, partition, ADVANCE, end_offset=0, log_start_offset=FAR)
    batches = [batch(FAR, FAR + 10, offsets[:3]), batch(FAR + 10, later), batch(later, last + 1, offsets[3:]), batch(last + 1, end)]
    call_leader(client, partition, APPEND, record_batches=batches)

    with client.consumer() as consumer:
        consumer.assign([partition])
        assert (consumer.beginning_offsets([partition]), consumer.end_offsets([partition])) == ({partition: FAR}, {partition: end})
        assert read_to(consumer, partition, end) == offsets
        assert consumer.lag(partition) == 0
        for start in (FAR + 4, FAR + 1_000, later + 1, last + 50):
            consumer.seek(partition, start)
            assert read_to(consumer, partition, end) == [offset for offset in offsets if offset >= start]

    with client.group_consumer(GroupSettings(partition.topic, partition.topic)) as member:
        assert read_to(member, partition, end) == offsets
        member.commit()
    assert client.admin().groups().committed(partition.topic)[partition].offset == end


def test_writes_fail_with_conflict_and_without_retries(client, partition):
    record = ProducerRecord(partition.topic, "a")

    with client.producer(ProducerSettings(delivery_timeout=3_600)) as producer:
        for _ in range(2):
            failure = producer.send(record).exception(timeout=30)
            assert failure.code is ErrorCode.CONFLICT and failure.details["outcome"] == "not_appended"
            assert "flotilla mirror promote" in failure.message
    with pytest.raises(LogException, match="CONFLICT.*read-only mirror"):
        client.append_at(partition, 0, [record])


def test_a_promoted_topic_takes_records_after_the_copied_ones(client, partition):
    mirrors = client.admin().mirrors()
    call_leader(client, partition, ADVANCE, end_offset=0, log_start_offset=FAR)
    call_leader(client, partition, APPEND, record_batches=[batch(FAR, FAR + 5, [FAR + 4])])
    record = ProducerRecord(partition.topic, "a")

    with client.producer() as producer:
        assert producer.send(record).exception(timeout=30).code is ErrorCode.CONFLICT
        mirrors.promote([partition.topic])
        assert producer.send(record).result(timeout=30).offset == FAR + 5

    assert client.append_at(partition, FAR + 6, [record]) == FAR + 7
    assert mirrors.status().topics == ()
    mirrors.promote(partition.topic)
    with pytest.raises(LogException, match="UNKNOWN_TOPIC"):
        mirrors.promote("no-such-mirror")


async def test_the_status_has_the_last_report(brokers, client, partition):
    mirrors = client.admin().mirrors()
    await_condition("the topic", lambda: [topic.name for topic in mirrors.status().topics] == [partition.topic])
    (unreported,) = mirrors.status().topics
    assert (unreported.source_topic_id, unreported.progress, unreported.lag) == (SOURCE, None, None)

    stopped = mirror.StoppedPartition(partition=0, reason="diverged")
    progress = mirror.MirrorProgress(
        topic=partition.topic, source="east:9094", source_offsets=200, lag_offsets=50, stopped_count=1, stopped_partitions=[stopped]
    )
    progress.lag.FromSeconds(7)
    progress.tombstone_age_max.FromSeconds(60)
    for address in brokers.bootstrap.split(","):
        call(address, REPORT, mirror.ReportMirrorRequest(mirror_id="one", topics=[progress], problems=["a setting"]))
    async with aio.FlotillaClient(brokers.bootstrap) as other:
        status = await other.admin().mirrors().status()

    (topic,) = status.topics
    assert status.problems == ("a setting",)
    assert topic.progress == MirrorProgress(
        "east:9094", 200, 50, timedelta(seconds=7), False, 1, (StoppedPartition(0, "diverged"),), timedelta(seconds=60)
    )
    assert (topic.state, topic.progress.copied_fraction) == (MirrorState.STOPPED, 0.75)
    assert topic.lag == topic.unreported_for + timedelta(seconds=7)


def test_the_state_follows_from_the_report_and_its_age():
    def state(seconds, catching_up=None):
        progress = None if catching_up is None else MirrorProgress("east:9094", 0, 0, timedelta(), catching_up, 0, (), None)
        return MirrorTopic("orders", SOURCE, timedelta(seconds=seconds), progress).state

    assert [state(1), state(1, True), state(30, False)] == [MirrorState.UNKNOWN, MirrorState.CATCHING_UP, MirrorState.FOLLOWING]
    assert state(31) is state(31, False) is MirrorState.NOT_RUNNING
