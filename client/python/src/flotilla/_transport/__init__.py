"""Connections, calls, errors and retries. No public API.

All of it lives on one asyncio event loop, without locks: the asyncio client on its user's, the blocking client on one
thread of its own (`LoopThread`).

The whole client has one implementation, and the other private packages stand on this one:

    flotilla (blocking) - LoopThread, one a process -+   Producer.send > handed over many at a time
    flotilla.aio -- its user's event loop -----------+
                                                     v
    _group:    GroupCore > Membership => JoinGroup, OffsetCommitter => CommitOffsets, ReadyRecords < ConsumerCore
    _producer: ProducerCore > Accumulator > Outbox(InFlightWindow) > PartitionSender => Lane of an AppendStream, one a broker
    _consumer: ConsumerCore < ChunkReader < Fetcher(CreditAccount, Cursor) <= ReadStream, one a leader
    _metadata: MetadataCache, TopicView, OffsetFinder, LeaderCalls     _transport: Stream, BrokerCalls, Channels (grpc.aio)
    _record: RecordBatch, BatchBuilder, Compression, CRC-32C, key hash
    _security: Profile, Credentials > Channels, HandshakeChecks > Handshake (ssl, on another thread)

The blocking classes wait for that implementation from other threads. The rules are those of the Java client, and pure: `window`,
`batch_limit`, `cursor`, `credit`, `topic_view`, `retries`, `failure`, `assignment`, `progress`, `ready` and `_record`.

The messages' modules are committed, so that pip needs no protoc: `client/python/generate` makes them, and `verify` fails if they
differ from the definitions. It takes Debian's protoc, whose output runs on every protobuf library since 4.21. The calls are a
list of paths and types in `methods`, since Debian's generator for services knows no asyncio.
"""
