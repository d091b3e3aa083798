"""One question about a topic. It goes from broker to broker until one answers that does not lag behind what is known. A
broker that is cut off from the metadata knows no topics that were made since, so a few have to say that there is none."""

from __future__ import annotations

from typing import NamedTuple

from flotilla._metadata.topic_view import PartitionLeader, TopicView
from flotilla._transport import methods
from flotilla._transport.calls import BrokerCalls
from flotilla._transport.failure import FailedCall, Failure, address_of
from flotilla.errors import ErrorCode, LogException
from flotilla.types import BrokerAddress
from flotilla.v1 import topic_service_pb2

_DENIALS_MAX = 3
"""So many brokers that know no such topic are not all cut off."""


class Answer(NamedTuple):
    """What a broker said about the topic."""

    teller: BrokerAddress
    topic: TopicView


async def ask(
    calls: BrokerCalls, name: str, known: TopicView | None, newest_version: int, timeout: float
) -> Answer:
    """`newest_version` of the metadata is for a topic of which nothing is known. Each broker gets `timeout` seconds. Raises
    UNKNOWN_TOPIC if brokers deny the topic and none describes it as it is now, or the last one's failure if none answers."""
    request = topic_service_pb2.DescribeTopicsRequest(names=[name])
    last: LogException | None = None
    denials: list[LogException] = []
    older: Answer | None = None
    for broker in calls.brokers.in_order():
        try:
            response = await calls.at(broker, methods.DESCRIBE_TOPICS, request, timeout)
            topic = _heard(calls, name, broker, response)
        except FailedCall as failed:
            last = calls.brokers.judged_among_all(broker, failed.failure).cause
            if last.code is ErrorCode.UNKNOWN_TOPIC:
                denials.append(last)
            elif not last.retriable:
                raise last from None
        else:
            lags = 0 < topic.metadata_version < newest_version if known is None else topic.is_older_than(known)
            if not lags:
                return Answer(broker, topic)
            if older is None or older.topic.is_older_than(topic):
                older = Answer(broker, topic)  # better than nothing, if no other answers
        calls.brokers.failed(broker)  # which would go on being silent, or telling the old
        if len(denials) == _DENIALS_MAX:
            break
    if denials:
        raise denials[-1]
    if older is not None:
        return older
    assert last is not None
    raise last


def _heard(
    calls: BrokerCalls, name: str, broker: BrokerAddress, response: topic_service_pb2.DescribeTopicsResponse
) -> TopicView:
    """Raises FailedCall UNKNOWN_TOPIC if the response does not have the topic."""
    brokers: dict[int, BrokerAddress] = {}
    for endpoint in response.brokers:
        address = address_of(endpoint)
        if address is not None:
            brokers[endpoint.broker_id] = address
    calls.brokers.learn(brokers.values(), response.metadata_version)
    for description in response.topics:
        if description.name == name:
            return _view_of(description, brokers, response.metadata_version)
    raise FailedCall(Failure.of(ErrorCode.UNKNOWN_TOPIC, f"broker {broker} knows no topic {name}"))


def _view_of(
    description: topic_service_pb2.TopicDescription, brokers: dict[int, BrokerAddress], metadata_version: int
) -> TopicView:
    leaders = tuple(
        PartitionLeader(
            partition.leader_epoch,
            brokers.get(partition.leader_broker_id) if partition.HasField("leader_broker_id") else None,
        )
        for partition in description.partitions
    )
    config = {**description.defaults, **description.config}
    return TopicView(description.name, description.topic_id, config, leaders, metadata_version)
