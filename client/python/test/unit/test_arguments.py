"""What users pass is taken as they mean it, or refused where they stand: never by an answer that is silently wrong."""

from __future__ import annotations

import inspect
from collections.abc import Callable, Iterator
from datetime import datetime, timedelta, timezone
from typing import Any

import pytest

import flotilla
from flotilla import (
    BrokerAddress,
    ClientSettings,
    CommittedOffset,
    Compression,
    ConsumerSettings,
    FlotillaClient,
    GroupAssignor,
    GroupSettings,
    NewTopic,
    OutOfRangePolicy,
    Position,
    ProducerRecord,
    ProducerSettings,
    RebalanceListener,
    RecordHeader,
    TopicPartition,
    aio,
)
from flotilla._arguments import places
from flotilla.position import AtTimestamp

ANY: Any = object()
"""Nothing that anybody could mean."""

PLACE = TopicPartition("orders", 0)

# By parameter: what goes with the one that is tried. A call that is let through fails otherwise than by a TypeError, as
# nobody answers.
GOOD: dict[str, Any] = {
    "key": b"k",
    "accept_loss": "orders-0",
    "bootstrap": "127.0.0.1:1",
    "broker_id": 1,
    "broker_ids": [1],
    "epoch_millis": 1,
    "expected_end_offset": 0,
    "group": "billing",
    "handler": print,
    "host": "127.0.0.1",
    "name": "orders",
    "new_total_count": 2,
    "offset": 1,
    "offsets": {PLACE: 1},
    "partition": PLACE,
    "partitions": [PLACE],
    "port": 1,
    "position": Position.end(),
    "records": [ProducerRecord("orders", b"a")],
    "replication_factor": 1,
    "settings": GroupSettings("billing", "orders"),
    "survivor_broker_id": 1,
    "topic": "orders",
    "topics": "orders",
}

NUMBERED = (TopicPartition, ProducerRecord)
"""Where `partition` is a number."""


@pytest.fixture(scope="module")
def made() -> Iterator[dict[str, Any]]:
    """One of each class that has calls."""
    hasty = ClientSettings("127.0.0.1:1", request_timeout=0.1, attempt_timeout=0.1)
    with FlotillaClient(hasty) as client, client.producer() as producer, client.consumer() as consumer:
        member = client.group_consumer(GroupSettings("billing", "orders"))
        admin = client.admin()
        of_class = (client, producer, consumer, member, admin, admin.groups())
        yield {type(one).__name__: one for one in of_class}


def parameters() -> Iterator[tuple[str, str, str]]:
    """Every parameter of what users call, by class and function."""
    classes = ("FlotillaClient", "Producer", "Consumer", "GroupConsumer", "Admin", "GroupAdmin", "Position")
    for name in classes:
        for function, value in inspect.getmembers(getattr(flotilla, name), inspect.isfunction):
            if not function.startswith("_"):
                yield from ((name, function, each) for each in inspect.signature(value).parameters if each != "self")
    values = (
        *(FlotillaClient, ClientSettings, ProducerSettings, ConsumerSettings, GroupSettings),
        *(NewTopic, CommittedOffset, ProducerRecord, TopicPartition, BrokerAddress),
    )
    for made_by_users in values:
        for each in inspect.signature(made_by_users).parameters:
            yield made_by_users.__name__, "", each


@pytest.mark.parametrize("owner, function, parameter", list(parameters()))
def test_every_argument_is_checked_where_the_caller_stands(
    made: dict[str, Any], owner: str, function: str, parameter: str
) -> None:
    of_class = getattr(flotilla, owner)
    call = getattr(made.get(owner, of_class), function) if function else of_class
    needed = inspect.signature(call).parameters.values()
    others = {each.name: GOOD[each.name] for each in needed if each.default is each.empty and each.name != parameter}
    if of_class is GroupSettings:
        others["topics"] = "orders"
    if of_class in NUMBERED and "partition" in others:
        others["partition"] = 0

    with pytest.raises(TypeError) as refused:
        call(**others | {parameter: ANY})

    told = str(refused.value)
    assert parameter in told or (parameter == "settings" and "bootstrap" in told), told
    assert "expected" in told


def test_positions_are_given_by_name_offset_or_time() -> None:
    at = datetime(2026, 12, 23, 4, 5, 6, 789_999, timezone(timedelta(hours=2)))

    for text, meant in {
        "beginning": Position.beginning(),
        "earliest": Position.beginning(),
        "Start": Position.beginning(),
        "end": Position.end(),
        "latest": Position.end(),
    }.items():
        assert places.position("start", text) == meant
        assert GroupSettings("billing", "orders", start=text).start == meant
    assert places.position("start", 7) == Position.offset(7)
    assert places.position("start", at) == Position.timestamp(at) == Position.timestamp(1_797_991_506_789)


@pytest.mark.parametrize(
    "given, told",
    [
        ("newest", "'newest', expected .* 'latest'"),
        (-1, "start -1 is negative"),
        (datetime(2026, 12, 23), "without a time zone; its astimezone"),
        (7.0, "7.0 of type float"),
        (True, "True of type bool"),
        (Position.end, "function"),
        (Position(), "Position"),
    ],
)
def test_what_is_no_position_is_refused(given: Any, told: str) -> None:
    with pytest.raises((TypeError, ValueError), match=told):
        places.position("start", given)


def test_a_time_in_seconds_is_no_time_in_milliseconds() -> None:
    with pytest.raises(TypeError, match=r"round\(time.time\(\) \* 1000\)"):
        Position.timestamp(1_797_991_506.789)  # type: ignore[arg-type]
    with pytest.raises(ValueError, match="20 days after 1970 began; multiply seconds by 1000"):
        Position.timestamp(1_797_991_506)
    in_1971 = datetime(1971, 1, 1, tzinfo=timezone.utc)
    assert Position.timestamp(in_1971) == AtTimestamp(31_536_000_000)


def test_a_consumer_goes_where_it_is_told(made: dict[str, Any]) -> None:
    consumer: flotilla.Consumer = made["Consumer"]
    consumer.assign(PLACE, 5)  # type: ignore[arg-type]
    assert consumer.assignment == {PLACE}
    assert consumer.position(PLACE) == 5

    consumer.seek(("orders", 0), 7)  # type: ignore[arg-type]

    assert consumer.position(PLACE) == 7
    with pytest.raises(ValueError, match="orders-1 is not assigned"):
        consumer.seek(TopicPartition("orders", 1), "latest")


def test_records_take_what_other_clients_take() -> None:
    at = datetime(2026, 12, 23, tzinfo=timezone.utc)
    record = ProducerRecord("orders", "placed", key=bytearray(b"k"), headers={"trace": "ab", "none": None}, timestamp_millis=at)

    assert (record.value, record.key) == (b"placed", b"k")
    assert record.headers == (RecordHeader("trace", b"ab"), RecordHeader("none", None))
    assert record.timestamp_millis == 1_797_984_000_000
    assert ProducerRecord("orders", headers=None).headers == ()
    assert ProducerRecord("orders", headers=[("a", b"1"), ("a", "2")]).headers == (("a", b"1"), ("a", b"2"))


@pytest.mark.parametrize(
    "make, told",
    [
        (lambda: ProducerRecord("orders", 7), "value is int, expected bytes"),  # type: ignore[arg-type]
        (lambda: ProducerRecord("orders", headers=[("n", 7)]), "header 'n' is int"),  # type: ignore[list-item]
        (lambda: ProducerRecord("orders", headers="trace"), "headers are str"),  # type: ignore[arg-type]
        (lambda: ProducerRecord("orders", headers=["trace"]), "a header is str"),  # type: ignore[list-item]
        (lambda: ProducerRecord("orders", partition=1.0), "partition is 1.0 of type float"),  # type: ignore[arg-type]
        (lambda: ProducerRecord("orders", partition=1 << 31), "partition 2147483648 is outside"),
        (lambda: ProducerRecord("orders", timestamp_millis=1e12), "timestamp_millis is 1000000000000.0"),  # type: ignore[arg-type]
        (lambda: ProducerRecord("orders", timestamp_millis=1 << 63), "timestamp_millis 9223372036854775808 is outside"),
        (lambda: ProducerRecord("\udcff"), "topic has no form in UTF-8"),
        (lambda: ProducerRecord("orders", "\udcff"), "value has no form in UTF-8"),
        (lambda: TopicPartition("orders", "0"), "partition is '0' of type str"),  # type: ignore[arg-type]
    ],
)
def test_a_record_that_cannot_be_sent_is_refused_when_it_is_made(make: Callable[[], object], told: str) -> None:
    with pytest.raises((TypeError, ValueError), match=told):
        make()


def test_settings_take_names_and_whole_floats() -> None:
    sending = ProducerSettings(compression="zstd", buffer_bytes=8e6)  # type: ignore[arg-type]
    reading = ConsumerSettings(out_of_range="Latest")

    assert sending.compression is Compression.ZSTD and sending.buffer_bytes == 8_000_000
    assert reading.out_of_range is OutOfRangePolicy.LATEST
    assert GroupSettings("billing", "orders", assignor="range").assignor is GroupAssignor.RANGE
    with pytest.raises(ValueError, match="compression is 'br', expected one of none, gzip"):
        ProducerSettings(compression="br")
    with pytest.raises(TypeError, match="linger is '5' of type str, expected a number of seconds"):
        ProducerSettings(linger="5")  # type: ignore[arg-type]
    with pytest.raises(TypeError, match="total_seconds"):
        ProducerSettings(linger=timedelta(seconds=1))  # type: ignore[arg-type]
    with pytest.raises(ValueError, match="linger is nan"):
        ProducerSettings(linger=float("nan"))


def test_bootstrap_addresses_come_in_any_form() -> None:
    expected = (BrokerAddress("one", 1), BrokerAddress("::1", 9094))

    assert ClientSettings("one:1, [::1]").addresses == expected
    assert ClientSettings(["one:1", ("[::1]", 9094)]).addresses == expected
    assert ClientSettings(["one:1,[::1]"]).addresses == expected
    assert ClientSettings(BrokerAddress("one", 1)).addresses == expected[:1]  # type: ignore[arg-type]


@pytest.mark.parametrize(
    "text, told",
    [
        ("http://broker-1:9094/", "write broker-1:9094, without 'http://'"),
        ("::1", r"put an IPv6 address in brackets, as in \[::1\]:9094"),
        ("one:1 two:2", "separate several by commas"),
        ("1@one:1", "no host name"),
        ("one:port", "does not end in a port number"),
    ],
)
def test_an_address_from_elsewhere_is_refused_with_the_one_to_write(text: str, told: str) -> None:
    with pytest.raises(ValueError, match=told):
        ClientSettings(text)


def test_topics_have_settings_of_any_type() -> None:
    assert NewTopic("orders", config={"retention.ms": 1_000, "odd": True}).config == {"retention.ms": "1000", "odd": "true"}


def test_listeners_and_handlers_are_those_of_their_client(made: dict[str, Any]) -> None:
    client: FlotillaClient = made["FlotillaClient"]
    settings = GroupSettings("billing", "orders")

    async def handle(records: object) -> None: ...

    with pytest.raises(TypeError, match="listener.on_assigned .* those are for flotilla.aio"):
        client.group_consumer(settings, aio.RebalanceListener())  # type: ignore[arg-type]
    with pytest.raises(TypeError, match="handler"):
        client.consume(settings, handle)  # type: ignore[arg-type]


async def test_a_listener_that_blocks_is_not_for_asyncio() -> None:
    async with aio.FlotillaClient("127.0.0.1:1") as client:
        with pytest.raises(TypeError, match="whose methods are coroutines"):
            client.group_consumer(GroupSettings("billing", "orders"), RebalanceListener())  # type: ignore[arg-type]


def test_none_stands_for_the_default_where_it_did_before() -> None:
    nothing: Any = None

    assert GroupSettings("billing", "orders", client_id=nothing).client_id == ""
    assert CommittedOffset(5, nothing).metadata == ""
    assert NewTopic("orders", nothing, nothing) == NewTopic("orders")
    assert BrokerAddress("one", "9094") == BrokerAddress("one", 9094)
