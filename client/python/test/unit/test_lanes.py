"""How the partitions of a producer share its streams."""

from __future__ import annotations

import asyncio
from typing import Any, cast

import pytest
from google.protobuf import any_pb2

from flotilla import BrokerAddress, ErrorCode
from flotilla._producer.lanes import AppendStreams, Lane
from flotilla._rpc import error_details_pb2, status_pb2
from flotilla._transport.channels import Channels
from flotilla._transport.failure import Failure
from flotilla._transport.tasks import Tasks
from flotilla.v1 import common_pb2
from flotilla.v1 import producer_service_pb2 as producer

BROKER = BrokerAddress("broker", 1)


class Sent:
    """A stream that keeps what is sent."""

    def __init__(self, first: producer.AppendStreamRequest, listener: Any) -> None:
        self.requests = [first]
        self.listener = listener
        self.cancels = 0

    def send(self, request: producer.AppendStreamRequest) -> None:
        self.requests.append(request)

    def cancel(self) -> None:
        self.cancels += 1

    def said(self) -> list[tuple[int, str | None]]:
        """Lane and kind of each message."""
        return [(request.lane, request.WhichOneof("request")) for request in self.requests]

    def answer(self, lane: int, **kind: Any) -> None:
        self.listener.answered(producer.AppendStreamResponse(lane=lane, **kind))


class Streams(AppendStreams):
    def __init__(self) -> None:
        super().__init__(cast(Channels, None), Tasks())
        self.begun: list[Sent] = []

    def begin(self, broker: BrokerAddress, first: producer.AppendStreamRequest, stream: Any) -> Any:
        self.begun.append(Sent(first, stream))
        return self.begun[-1]


class Partition:
    """What a partition's sender hears."""

    def __init__(self, streams: Streams, number: int) -> None:
        self.heard: list[str | None] = []
        self.lane: Lane = streams.open(BROKER, common_pb2.TopicPartition(topic="orders", partition=number), self)

    def on_answer(self, response: producer.AppendStreamResponse, broker: BrokerAddress) -> None:
        self.heard.append(response.WhichOneof("response"))

    def on_closed(self, failure: Failure, broker: BrokerAddress) -> None:
        self.heard.append(failure.code.name)


def refusal(code: ErrorCode) -> Any:
    detail = any_pb2.Any()
    detail.Pack(error_details_pb2.ErrorInfo(reason=f"ERROR_REASON_{code.name}", domain="flotilla"))
    return status_pb2.Status(message="as scripted", details=[detail])


@pytest.fixture
async def streams() -> Streams:
    return Streams()


OPENED = producer.AppendOpened(max_in_flight_bytes=100)


async def test_partitions_share_a_stream_and_hear_what_is_theirs(streams: Streams) -> None:
    first, second = Partition(streams, 0), Partition(streams, 1)
    (stream,) = streams.begun
    assert stream.said() == [(1, "open")], "the broker may know no lanes"

    stream.answer(1, opened=OPENED)
    stream.answer(2, opened=OPENED)
    stream.answer(2, end=producer.AppendEnd())

    assert stream.said() == [(1, "open"), (2, "open")]
    assert first.heard == ["opened"]
    assert second.heard == ["opened", "BROKER_NOT_AVAILABLE"]


async def test_a_lane_that_is_left_is_closed_and_the_last_one_ends_the_stream(streams: Streams) -> None:
    first, second = Partition(streams, 0), Partition(streams, 1)
    (stream,) = streams.begun
    stream.answer(1, opened=OPENED)

    first.lane.close()
    stream.answer(1, end=producer.AppendEnd())
    assert stream.said()[-1] == (1, "close") and stream.cancels == 0

    second.lane.close()
    assert stream.cancels == 1
    Partition(streams, 0)
    assert len(streams.begun) == 2
    assert first.heard == ["opened"] and second.heard == []


async def test_a_broker_that_names_no_lane_gets_a_stream_for_each_partition(streams: Streams) -> None:
    partitions = [Partition(streams, number) for number in range(3)]
    streams.begun[0].answer(0, opened=OPENED)
    for stream in streams.begun[1:]:
        stream.answer(0, opened=OPENED)

    assert [stream.said() for stream in streams.begun] == [[(1, "open")]] * 3
    assert [partition.heard for partition in partitions] == [["opened"]] * 3


async def test_a_message_of_an_unknown_kind_is_ignored(streams: Streams) -> None:
    partitions = [Partition(streams, number) for number in range(2)]
    (stream,) = streams.begun
    stream.answer(0)
    stream.answer(1, opened=OPENED)
    stream.answer(2, opened=OPENED)
    stream.answer(1)

    assert len(streams.begun) == 1, "the broker knows lanes"
    assert [partition.heard for partition in partitions] == [["opened"]] * 2


async def test_a_refusal_by_a_broker_without_lanes_concerns_one_partition(streams: Streams) -> None:
    partitions = [Partition(streams, number) for number in range(2)]
    streams.begun[0].listener.closed(Failure.of(ErrorCode.NOT_LEADER, "as scripted"))
    streams.begun[1].answer(0, opened=OPENED)

    assert [partition.heard for partition in partitions] == [["NOT_LEADER"], ["opened"]]


async def test_a_lane_waits_for_answers_before_its_broker_stops_reading(streams: Streams) -> None:
    lane = Partition(streams, 0).lane
    (stream,) = streams.begun
    stream.answer(1, opened=OPENED)

    assert lane.has_room_for(500), "one batch may always go"
    lane.send(producer.AppendBatch(correlation_id=1, record_batch=b"." * 60))
    assert lane.has_room_for(10) and not lane.has_room_for(60)
    stream.answer(1, ack=producer.AppendAck(correlation_id=1))
    assert lane.has_room_for(60)


async def test_a_lane_keeps_the_same_window_while_ten_times_the_limit_is_sent(streams: Streams) -> None:
    lane = Partition(streams, 0).lane
    (stream,) = streams.begun
    stream.answer(1, opened=OPENED)
    answered = 0

    for sent in range(1, 51):
        if not lane.has_room_for(20):
            answered += 1
            stream.answer(1, ack=producer.AppendAck(correlation_id=answered))
        lane.send(producer.AppendBatch(correlation_id=sent, record_batch=b"." * 20))

        assert sent - answered == min(sent, 4)


async def test_a_stream_takes_500_lanes(streams: Streams) -> None:
    for number in range(501):
        Partition(streams, number)

    assert len(streams.begun) == 2


async def test_ten_times_the_partitions_of_a_stream_open_ten_streams(streams: Streams) -> None:
    for number in range(5_000):
        Partition(streams, number)
    for stream in streams.begun:
        stream.answer(1, opened=OPENED)

    assert [len(stream.requests) for stream in streams.begun] == [500] * 10


async def test_a_stream_that_ends_ends_its_lanes(streams: Streams) -> None:
    partitions = [Partition(streams, number) for number in range(2)]
    streams.begun[0].answer(1, opened=OPENED)
    streams.begun[0].listener.closed(Failure.of(ErrorCode.TIMEOUT, "as scripted"))

    assert [partition.heard[-1] for partition in partitions] == ["TIMEOUT"] * 2
    Partition(streams, 0)
    assert len(streams.begun) == 2


async def test_a_broker_that_takes_fewer_lanes_gets_another_stream(streams: Streams) -> None:
    first = Partition(streams, 0)
    streams.begun[0].answer(1, opened=OPENED)
    second = Partition(streams, 1)
    streams.begun[0].answer(2, end=producer.AppendEnd(status=refusal(ErrorCode.INVALID_REQUEST)))
    streams.begun[1].answer(1, opened=OPENED)

    assert first.heard == second.heard == ["opened"]


def opened_lanes(streams: Streams, count: int, batches_max: int) -> list[Lane]:
    lanes = [Partition(streams, number).lane for number in range(count)]
    for lane in lanes:
        streams.begun[0].answer(lane.number, opened=producer.AppendOpened(max_batches=batches_max))
    streams.begun[0].requests.clear()
    return lanes


@pytest.mark.parametrize(
    ("batches_max", "size", "counts"), [(0, 1, [1] * 40), (4, 1, [4] * 10), (64, 1, [40]), (64, 130_000, [4] * 10)]
)
async def test_batches_share_messages_within_the_limits(
    streams: Streams, batches_max: int, size: int, counts: list[int]
) -> None:
    for lane in opened_lanes(streams, 40, batches_max):
        lane.send(producer.AppendBatch(record_batch=bytes(size)))
    await asyncio.sleep(0)

    sent = [[one.lane for one in request.batches.batches] or [request.lane] for request in streams.begun[0].requests]
    assert [len(lanes) for lanes in sent] == counts
    assert sum(sent, []) == list(range(1, 41))


async def test_closing_a_lane_does_not_overtake_its_batch(streams: Streams) -> None:
    lane, _ = opened_lanes(streams, 2, 64)

    lane.send(producer.AppendBatch(record_batch=b"x"))
    lane.close()

    assert streams.begun[0].said() == [(1, "batch"), (1, "close")]
