"""Brokers in the test's own process, over real gRPC, that do what a script says: refuse, keep silent, lose answers."""

from __future__ import annotations

import asyncio
from collections import deque
from collections.abc import AsyncIterator, Callable
from typing import Any

import grpc
import grpc.aio
from google.protobuf import any_pb2

from flotilla import ErrorCode
from flotilla._record.batch import RecordBatch
from flotilla._rpc import error_details_pb2, status_pb2
from flotilla._transport import methods
from flotilla._transport.methods import Method
from flotilla.v1 import common_pb2, consumer_service_pb2, error_pb2, producer_service_pb2, topic_service_pb2
from partition import Partition

TOPIC = "orders"
WHERE = common_pb2.TopicPartition(topic=TOPIC, partition=0)


class Cluster:
    """Topic orders with one partition. `leader` leads it; `named` is who others say leads, by default the same."""

    topic_id = "id"
    batch_bytes_max = 1 << 20
    """Size of the largest batch that is taken."""
    knows_lanes = True
    """Whether append streams have lanes, or one partition only as once."""

    def __init__(self, size: int) -> None:
        self.brokers = [Broker(self, number) for number in range(size)]
        self.leader = 0
        self.named: int | None = None
        self.cut_off: int | None = None
        """A broker that hears nothing of the others: it does not lead, and says that it does."""
        self.epoch = 1
        self.knows_topic = True
        self.unaware: int | None = None
        """A broker that has yet to hear of the topic."""
        self.partition: Partition[bytes] = Partition()
        self.placed: list[bytes] = []
        """Stored batches with their base offsets, as readers get them."""
        self.end_offset = 0
        self.base_offsets: list[int] = []
        self.changed = asyncio.Event()
        self.appends: deque[Callable[[Append], None]] = deque()
        """What happens to the next batches that arrive; those behind are appended."""
        self.append_streams = 0
        self.described: dict[int, tuple[int, int]] = {}
        """By broker, the version of the metadata and the number of partitions that it tells instead of what is true."""
        self.producer_ids = 0
        self.out_of_range = 0
        """How many readers were told that their offset does not exist."""
        self.readers: deque[str] = deque()
        """What happens to the next read streams: `silent`, `ended`, `go_away`; those behind are served."""
        self.refused: dict[str, ErrorCode] = {}
        """By the name of a call, what it fails with as soon as it begins."""
        self.forbidden = False
        """Whether lanes, readers and questions for offsets are told that no rule allows them the partition."""
        self.calls: list[tuple[str, str | None]] = []
        """The name of each call that has begun, and its header `authorization`."""

    @property
    def bootstrap(self) -> str:
        return ",".join(f"127.0.0.1:{broker.port}" for broker in self.brokers)

    def elect(self, broker: int) -> None:
        self.leader = broker
        self.epoch += 1

    def append(self, stored: bytes) -> ErrorCode | None:
        """None if the partition has the batch now."""
        batch = RecordBatch.at(stored, 0)
        batch.check_crc()
        before = len(self.partition.stored)
        refusal = self.partition.append(stored, batch.producer_id, batch.base_sequence, batch.record_count)
        if len(self.partition.stored) > before:
            self.place(stored)
        return refusal

    def place(self, stored: bytes) -> None:
        self.base_offsets.append(self.end_offset)
        self.placed.append(self.end_offset.to_bytes(8, "big") + stored[8:])
        self.end_offset += RecordBatch.at(stored, 0).record_count
        self.changed.set()
        self.changed = asyncio.Event()

    def create_anew(self) -> None:
        """Deletes the topic, and creates another one of that name."""
        self.topic_id += "-anew"
        self.partition = Partition()
        self.base_offsets.clear()
        self.shorten(0)

    def refusal_for(self, wanted: common_pb2.TopicPartition) -> Any:
        """Of a request that means another topic, or is forbidden; None for others."""
        if self.forbidden:
            return self.refusal(ErrorCode.NOT_AUTHORIZED)
        if wanted.topic_id in ("", self.topic_id):
            return None
        return self.refusal(ErrorCode.UNKNOWN_TOPIC, topic_id=self.topic_id)

    def shorten(self, batches: int) -> None:
        """Only the first batches remain, as after a recovery that had to accept a loss."""
        del self.placed[batches:]
        self.end_offset = sum(RecordBatch.at(batch, 0).record_count for batch in self.placed)
        self.changed.set()
        self.changed = asyncio.Event()

    def offset_of(self, stored: bytes) -> int:
        return self.base_offsets[self.partition.stored.index(stored)]

    def stored_values(self) -> list[bytes | None]:
        return [record.value for batch in self.placed for record in RecordBatch.at(batch, 0).records()]

    def endpoint(self, broker: int) -> common_pb2.BrokerEndpoint:
        return common_pb2.BrokerEndpoint(broker_id=broker, host="127.0.0.1", port=self.brokers[broker].port)

    def refusal(self, code: ErrorCode, named: int | None = None, **metadata: object) -> Any:
        """A status as brokers send it; NOT_LEADER names the leader, unless it is to name another one."""
        leader = self.endpoint(self.leader if named is None else named)
        told = {name: str(value) for name, value in metadata.items()}
        details: list[Any] = [
            error_details_pb2.ErrorInfo(reason=f"ERROR_REASON_{code.name}", domain="flotilla", metadata=told),
        ]
        if code is ErrorCode.NOT_LEADER:
            details.append(
                error_pb2.NotLeader(partition=WHERE, leader_epoch=self.epoch, leader=leader)
            )
        packed = [any_pb2.Any() for _ in details]
        for target, detail in zip(packed, details):
            target.Pack(detail)
        return status_pb2.Status(code=grpc.StatusCode.UNAVAILABLE.value[0], message="as scripted", details=packed)

    async def __aenter__(self) -> Cluster:
        for broker in self.brokers:
            await broker.start()
        return self

    async def __aexit__(self, *_: object) -> None:
        for broker in self.brokers:
            await broker.stop()


class Append:
    """A batch that has arrived, and what its broker answers; `breaks` ends the stream instead."""

    def __init__(self, cluster: Cluster, batch: producer_service_pb2.AppendBatch) -> None:
        self._cluster = cluster
        self._batch = batch
        self.answer: producer_service_pb2.AppendStreamResponse | None = None
        self.breaks = False

    def store(self) -> None:
        """Appends and answers, as a broker does that nobody has told otherwise."""
        if len(self._batch.record_batch) > self._cluster.batch_bytes_max:
            self.refuse(ErrorCode.RECORD_TOO_LARGE, max_bytes=self._cluster.batch_bytes_max)
            return
        known = self._batch.record_batch in self._cluster.partition.stored
        refusal = self._cluster.append(self._batch.record_batch)
        if refusal is not None:
            self.refuse(refusal)
            return
        ack = producer_service_pb2.AppendAck(
            correlation_id=self._batch.correlation_id,
            base_offset=self._cluster.offset_of(self._batch.record_batch),
            duplicate=known,
            leader_epoch=self._cluster.epoch,
        )
        self.answer = producer_service_pb2.AppendStreamResponse(ack=ack)

    def refuse(self, code: ErrorCode, **metadata: object) -> None:
        reject = producer_service_pb2.AppendReject(
            correlation_id=self._batch.correlation_id, status=self._cluster.refusal(code, None, **metadata)
        )
        self.answer = producer_service_pb2.AppendStreamResponse(reject=reject)

    def lose_answer(self) -> None:
        """Appends, and breaks the stream before the answer."""
        self._cluster.append(self._batch.record_batch)
        self.breaks = True

    def keep_silent(self) -> None:
        """Neither appends nor answers."""

    def send_away(self) -> None:
        """Leads no more, and names who does."""
        leader = self._cluster.endpoint(self._cluster.leader)
        self.answer = producer_service_pb2.AppendStreamResponse(
            go_away=common_pb2.GoAway(reason=common_pb2.GO_AWAY_REASON_LEADER_CHANGED, leader=leader)
        )


class Broker:
    """One broker of the cluster, by its number from 0."""

    def __init__(self, cluster: Cluster, number: int) -> None:
        self._cluster = cluster
        self._number = number
        self.port = 0
        self.credentials: Any = None
        """What it speaks TLS with from its next start; None for plain text."""

    async def start(self, *services: Any) -> None:
        """With what it serves beside topics, producers and consumers."""
        self._server = grpc.aio.server()
        self._server.add_generic_rpc_handlers(services)
        served: dict[Method[Any, Any], Any] = {
            methods.DESCRIBE_TOPICS: self._describe_topics,
            methods.INIT_PRODUCER: self._init_producer,
            methods.LIST_OFFSETS: self._list_offsets,
            methods.APPEND_STREAM: self._append_stream,
            methods.READ_STREAM: self._read_stream,
        }
        for method, behaviour in served.items():
            kind = grpc.stream_stream_rpc_method_handler if method.name.endswith("Stream") else (
                grpc.unary_unary_rpc_method_handler
            )
            handler = kind(behaviour, method.request.FromString, method.response.SerializeToString)
            service = grpc.method_handlers_generic_handler(f"flotilla.v1.{method.service}", {method.name: handler})
            self._server.add_generic_rpc_handlers((service,))
        if self.credentials is None:
            self.port = self._server.add_insecure_port(f"127.0.0.1:{self.port}")
        else:
            self.port = self._server.add_secure_port(f"127.0.0.1:{self.port}", self.credentials)
        await self._server.start()

    async def stop(self) -> None:
        await self._server.stop(None)

    @property
    def _is_cut_off(self) -> bool:
        return self._cluster.cut_off == self._number

    async def _fail(self, context: Any, code: ErrorCode) -> None:
        status = self._cluster.refusal(code, self._number if self._is_cut_off else None)
        context.set_trailing_metadata((("grpc-status-details-bin", status.SerializeToString()),))
        await context.abort(grpc.StatusCode.UNAVAILABLE, status.message)

    async def _admit(self, method: Method[Any, Any], context: Any) -> None:
        self._cluster.calls.append((method.name, dict(context.invocation_metadata()).get("authorization")))
        if method.name in self._cluster.refused:
            await self._fail(context, self._cluster.refused[method.name])

    async def _describe_topics(self, request: Any, context: Any) -> Any:
        await self._admit(methods.DESCRIBE_TOPICS, context)
        knows_topic = self._cluster.knows_topic and self._cluster.unaware != self._number
        if not knows_topic or list(request.names) != [TOPIC]:
            await self._fail(context, ErrorCode.UNKNOWN_TOPIC)
        named = self._cluster.leader if self._cluster.named is None else self._cluster.named
        if self._is_cut_off:
            named = self._number
        version, partitions = self._cluster.described.get(self._number, (0, 1))
        partition = topic_service_pb2.PartitionDescription(leader_broker_id=named, leader_epoch=self._cluster.epoch)
        topic = topic_service_pb2.TopicDescription(
            name=TOPIC,
            topic_id=self._cluster.topic_id,
            config={"max.message.bytes": str(self._cluster.batch_bytes_max)},
            partitions=[partition] * partitions,
        )
        return topic_service_pb2.DescribeTopicsResponse(
            topics=[topic],
            brokers=[self._cluster.endpoint(number) for number in range(len(self._cluster.brokers))],
            metadata_version=version,
        )

    async def _init_producer(self, request: Any, context: Any) -> Any:
        await self._admit(methods.INIT_PRODUCER, context)
        self._cluster.producer_ids += 1
        return producer_service_pb2.InitProducerResponse(producer_id=self._cluster.producer_ids)

    async def _list_offsets(self, request: Any, context: Any) -> Any:
        await self._admit(methods.LIST_OFFSETS, context)
        answers = [
            consumer_service_pb2.OffsetAnswer(
                partition=WHERE,
                offset=self._cluster.end_offset if query.HasField("latest") else 0,
                error=self._cluster.refusal_for(query.partition),
            )
            for query in request.queries
        ]
        return consumer_service_pb2.ListOffsetsResponse(answers=answers)

    async def _append_stream(self, requests: AsyncIterator[Any], context: Any) -> AsyncIterator[Any]:
        await self._admit(methods.APPEND_STREAM, context)
        self._cluster.append_streams += 1
        yield producer_service_pb2.AppendStreamResponse()  # as if of a kind that clients do not know yet
        async for request in requests:
            lane = request.lane if self._cluster.knows_lanes else 0
            if request.HasField("open"):
                refusal = self._cluster.refusal_for(request.open.partition)
                if self._cluster.leader != self._number:
                    refusal = self._cluster.refusal(ErrorCode.NOT_LEADER, self._number if self._is_cut_off else None)
                if refusal is None:
                    opened = producer_service_pb2.AppendOpened(leader_epoch=1)
                    yield producer_service_pb2.AppendStreamResponse(opened=opened, lane=lane)
                elif lane == 0:
                    await self._fail(context, ErrorCode.NOT_LEADER)
                else:
                    yield self._end_lane(lane, refusal)
            elif request.HasField("close"):
                yield self._end_lane(lane, None)
            else:
                append = Append(self._cluster, request.batch)
                if self._cluster.appends:
                    self._cluster.appends.popleft()(append)
                else:
                    append.store()
                if append.breaks:
                    await context.abort(grpc.StatusCode.UNAVAILABLE, "as if the broker had died")
                if append.answer is not None:
                    append.answer.lane = 0 if append.answer.HasField("go_away") else lane
                    yield append.answer

    @staticmethod
    def _end_lane(lane: int, status: Any) -> Any:
        return producer_service_pb2.AppendStreamResponse(end=producer_service_pb2.AppendEnd(status=status), lane=lane)

    async def _read_stream(self, requests: AsyncIterator[Any], context: Any) -> AsyncIterator[Any]:
        await self._admit(methods.READ_STREAM, context)
        cluster = self._cluster
        script = cluster.readers.popleft() if cluster.readers else "served"
        yield consumer_service_pb2.ReadStreamResponse(opened=consumer_service_pb2.ReadOpened())
        reading = Reading()
        listening = asyncio.create_task(reading.listen(requests))
        try:
            while True:
                changed = cluster.changed
                assigned = reading.assigned
                if assigned is not None and script == "go_away":
                    yield consumer_service_pb2.ReadStreamResponse(go_away=common_pb2.GoAway())
                    await asyncio.Event().wait()
                elif assigned is not None and (script == "ended" or cluster.leader != self._number):
                    yield self._end(assigned, cluster.refusal(ErrorCode.NOT_LEADER))
                    reading.assigned = None
                elif assigned is not None and (refusal := cluster.refusal_for(assigned.partition)) is not None:
                    yield self._end(assigned, refusal)
                    reading.assigned = None
                elif assigned is not None and reading.next_offset > cluster.end_offset:
                    yield self._end(assigned, self._out_of_range(reading.next_offset))
                    reading.assigned = None
                elif assigned is not None and script != "silent":
                    for chunk in self._chunks(reading, assigned):
                        yield chunk
                await reading.wait(changed)
        finally:
            listening.cancel()

    def _end(self, assigned: Any, status: Any) -> Any:
        end = consumer_service_pb2.PartitionEnd(partition=WHERE, assignment_id=assigned.assignment_id, status=status)
        return consumer_service_pb2.ReadStreamResponse(end=end)

    def _out_of_range(self, offset: int) -> Any:
        self._cluster.out_of_range += 1
        end = self._cluster.end_offset
        return self._cluster.refusal(ErrorCode.OFFSET_OUT_OF_RANGE, offset=offset, log_start_offset=0, high_watermark=end)

    def _chunks(self, reading: Reading, assigned: Any) -> list[Any]:
        """A chunk for each batch from the one that holds the reader's offset, as far as there is credit."""
        chunks = []
        for stored in self._cluster.placed:
            batch = RecordBatch.at(stored, 0)
            if batch.last_offset < reading.next_offset or reading.sent_bytes >= reading.granted_bytes:
                continue
            reading.next_offset = batch.last_offset + 1
            reading.sent_bytes += len(stored)
            chunk = consumer_service_pb2.RecordChunk(
                partition=WHERE,
                batches=stored,
                next_offset=reading.next_offset,
                high_watermark=self._cluster.end_offset,
                assignment_id=assigned.assignment_id,
            )
            chunks.append(consumer_service_pb2.ReadStreamResponse(chunk=chunk))
        return chunks


class Reading:
    """What a reader has asked for."""

    def __init__(self) -> None:
        self.assigned: Any = None
        self.next_offset = 0
        self.granted_bytes = 0
        self.sent_bytes = 0
        self._news = asyncio.Event()

    async def listen(self, requests: AsyncIterator[Any]) -> None:
        async for request in requests:
            kind = request.WhichOneof("request")
            if kind == "assign":
                self.assigned = request.assign
                self.next_offset = request.assign.offset
            elif kind == "unassign":
                self.assigned = None
            elif kind == "credit":
                self.granted_bytes = request.credit.total_bytes_granted
            self._news.set()

    async def wait(self, changed: asyncio.Event) -> None:
        """Until the reader asks for something else or there is more to read."""
        waits = [asyncio.create_task(event.wait()) for event in (self._news, changed)]
        try:
            await asyncio.wait(waits, return_when=asyncio.FIRST_COMPLETED)
        finally:
            for wait in waits:
                wait.cancel()
        self._news.clear()
