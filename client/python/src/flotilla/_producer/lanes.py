"""One producer's append streams: one to each broker, with a lane for each partition that the broker leads.

A broker from before there were lanes is known by its first answer, which names none: it gets a stream for each partition.
"""

from __future__ import annotations

import asyncio
from collections import deque
from collections.abc import Iterator
from typing import Protocol

from flotilla._producer.outgoing import OutgoingBatches
from flotilla._transport import failure as failures
from flotilla._transport import methods
from flotilla._transport.channels import Channels
from flotilla._transport.failure import Failure
from flotilla._transport.streams import Stream
from flotilla._transport.tasks import Tasks
from flotilla.errors import ErrorCode
from flotilla.types import BrokerAddress
from flotilla.v1 import common_pb2, producer_service_pb2

_LANES_MAX = 500
"""Lanes of one stream; for further ones there is another stream. Brokers take a thousand at least, among which a lane that
was left counts until it has its last answer, and the partition may have another one by then."""

_FIRST = 1
"""Number of a stream's first lane. Lane 0 is for clients that know no others."""

_CONNECTION_LOST = (ErrorCode.BROKER_NOT_AVAILABLE, ErrorCode.TIMEOUT)

_Request = producer_service_pb2.AppendStreamRequest
_Response = producer_service_pb2.AppendStreamResponse


class LaneListener(Protocol):
    """Hears what the broker answers about one lane; after `on_closed`, or once the lane is closed, nothing comes."""

    def on_answer(self, response: _Response, broker: BrokerAddress) -> None: ...

    def on_closed(self, failure: Failure, broker: BrokerAddress) -> None: ...


class Lane:
    """One partition's part of a stream. Confined to its event loop."""

    def __init__(self, broker: BrokerAddress, partition: common_pb2.TopicPartition, listener: LaneListener) -> None:
        self.broker = broker
        self.opening = producer_service_pb2.AppendOpen(partition=partition)
        self.listener = listener
        self.number = 0
        self.stream: _LaneStream | None = None
        """None once it is closed."""
        self.is_open = False
        """Whether the broker has confirmed it."""
        self._unanswered: deque[int] = deque()
        """Sizes of the batches that the broker owes an answer for."""
        self._unanswered_max = 0

    def has_room_for(self, size: int) -> bool:
        """Whether a batch may be sent now: a broker that has too much of one lane reads none of the stream's."""
        return not self._unanswered or self._unanswered_max == 0 or sum(self._unanswered) + size < self._unanswered_max

    def send(self, batch: producer_service_pb2.AppendBatch) -> None:
        if self.stream is not None:
            size = batch.ByteSize()
            self._unanswered.append(size)
            self.stream.outgoing.add(self.number, batch, size)

    def answered(self, response: _Response) -> None:
        kind = response.WhichOneof("response")
        if kind == "opened":
            self.is_open = True
            self._unanswered_max = response.opened.max_in_flight_bytes
        elif kind in ("ack", "reject") and self._unanswered:
            self._unanswered.popleft()
        self.listener.on_answer(response, self.broker)

    def ended(self, failure: Failure) -> None:
        self.stream = None
        self.listener.on_closed(failure, self.broker)

    def close(self) -> None:
        """Leaves the broker, whatever it still owes; the listener hears nothing more. Closing twice does no harm."""
        stream, self.stream = self.stream, None
        if stream is not None:
            stream.leave(self)

    def distrust_stream(self, silence_max: float) -> bool:
        """Has later lanes use another stream if nothing at all has come by this one for so many seconds; returns whether that
        is so."""
        return self.stream is not None and self.stream.distrust(silence_max)


class AppendStreams:
    """Confined to its event loop."""

    def __init__(self, channels: Channels, tasks: Tasks) -> None:
        self._channels = channels
        self._tasks = tasks
        self._streams: list[_LaneStream] = []
        self._without_lanes: set[BrokerAddress] = set()
        """Brokers that are older than lanes, until their connection is lost: the next one there may be newer."""

    def open(self, broker: BrokerAddress, partition: common_pb2.TopicPartition, listener: LaneListener) -> Lane:
        """Does not wait for it: the listener hears how it went."""
        lane = Lane(broker, partition, listener)
        self.place(lane)
        return lane

    def place(self, lane: Lane) -> None:
        """Gives a lane that nothing was sent of to a stream."""
        stream = next((one for one in self._streams if one.broker == lane.broker and one.takes_lanes), None)
        if stream is None:
            knows_lanes = False if lane.broker in self._without_lanes else None
            stream = _LaneStream(lane.broker, knows_lanes, self)
            self._streams.append(stream)
        stream.add(lane)

    def begin(self, broker: BrokerAddress, first: _Request, stream: _LaneStream) -> Stream[_Request, _Response]:
        return Stream(self._channels, broker, methods.APPEND_STREAM, first, stream, self._tasks)

    def knows_no_lanes(self, broker: BrokerAddress) -> None:
        self._without_lanes.add(broker)

    def lost(self, broker: BrokerAddress) -> None:
        self._without_lanes.discard(broker)

    def ended(self, stream: _LaneStream) -> None:
        if stream in self._streams:
            self._streams.remove(stream)


class _LaneStream:
    """`knows_lanes` is None until the broker has shown whether it does; until then only the first lane is opened."""

    def __init__(self, broker: BrokerAddress, knows_lanes: bool | None, owner: AppendStreams) -> None:
        self.broker = broker
        self._knows_lanes = knows_lanes
        self._owner = owner
        self._lanes: dict[int, Lane] = {}
        self._last_number = _FIRST - 1
        self._stream: Stream[_Request, _Response] | None = None
        self.outgoing = OutgoingBatches(self._write)
        self._is_left = False
        self._heard_at = asyncio.get_running_loop().time()

    @property
    def takes_lanes(self) -> bool:
        return not self._is_left and self._knows_lanes is not False and len(self._lanes) < _LANES_MAX

    def distrust(self, silence_max: float) -> bool:
        is_silent = asyncio.get_running_loop().time() - self._heard_at >= silence_max
        self._is_left |= is_silent
        return is_silent

    def add(self, lane: Lane) -> None:
        self._last_number += 1
        lane.number = self._last_number
        lane.stream = self
        self._lanes[lane.number] = lane
        opening = _Request(open=lane.opening, lane=lane.number)
        if self._stream is None:
            self._stream = self._owner.begin(self.broker, opening, self)
        elif self._knows_lanes:
            self.send(opening)

    def send(self, request: _Request) -> None:
        self.outgoing.flush()
        self._write(request)

    def _write(self, request: _Request) -> None:
        if self._stream is not None:
            self._stream.send(request)

    def leave(self, lane: Lane) -> None:
        if self._lanes.pop(lane.number, None) is None:
            return
        if self._knows_lanes and self._lanes:
            self._close(lane.number)
        self._end_if_unused()

    def _close(self, number: int) -> None:
        self.send(_Request(close=producer_service_pb2.AppendClose(), lane=number))

    def _end_if_unused(self) -> None:
        if not self._lanes and self._stream is not None:
            self._owner.ended(self)
            self._stream.cancel()

    # ---- what the broker says

    def answered(self, response: _Response) -> None:
        self._heard_at = asyncio.get_running_loop().time()
        kind = response.WhichOneof("response")
        if kind == "go_away":
            self._is_left = True
            for lane in self._all():
                lane.answered(response)
            return
        if kind is None:
            return  # newer than this client, which is free to ignore it; on lane 0 it is no sign of an old broker
        if kind == "opened":
            self.outgoing.batches_max = response.opened.max_batches
        if self._knows_lanes is None:
            self._learn(response.lane != 0)
        lane_meant = self._lanes.get(response.lane or _FIRST)
        if lane_meant is None:
            return  # it was left meanwhile
        if kind == "end":
            self._lane_ended(lane_meant, self._reason(response.end))
        else:
            lane_meant.answered(response)

    def _all(self) -> Iterator[Lane]:
        """All lanes, but for those that are closed while others are dealt with."""
        return (lane for lane in list(self._lanes.values()) if lane.stream is self)

    def _learn(self, knows_lanes: bool) -> None:
        """The broker has answered the first lane's opening; others were added meanwhile."""
        self._knows_lanes = knows_lanes
        waiting = [lane for lane in self._lanes.values() if lane.number != _FIRST]
        if knows_lanes:
            for lane in waiting:
                self.send(_Request(open=lane.opening, lane=lane.number))
            if _FIRST not in self._lanes:
                self._close(_FIRST)
            return
        self._owner.knows_no_lanes(self.broker)
        for lane in waiting:
            del self._lanes[lane.number]
            self._owner.place(lane)
        self._end_if_unused()

    def _lane_ended(self, lane: Lane, failure: Failure) -> None:
        del self._lanes[lane.number]
        if failure.code is ErrorCode.INVALID_REQUEST and not lane.is_open and self._lanes:
            self._is_left = True  # its broker is set to take fewer lanes: if it is not that, it will say so again
            self._owner.place(lane)
        else:
            lane.ended(failure)
        self._end_if_unused()

    def _reason(self, end: producer_service_pb2.AppendEnd) -> Failure:
        if end.HasField("status"):
            return failures.of_status(end.status, self.broker)
        return Failure.of(ErrorCode.BROKER_NOT_AVAILABLE, f"broker {self.broker} ended the lane")

    def closed(self, failure: Failure) -> None:
        """The stream has ended, and with it all lanes."""
        self._owner.ended(self)
        if failure.code in _CONNECTION_LOST:
            self._owner.lost(self.broker)
        elif self._knows_lanes is None and failure.code not in failures.ACCESS_REFUSED:
            self._learn(False)  # others end a lane where they refuse a partition
        for lane in self._all():
            del self._lanes[lane.number]
            lane.ended(failure)
