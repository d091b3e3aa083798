"""librdkafka copies the lines of one topic to another, in capitals and exactly once: capitals.py SERVERS INPUT OUTPUT"""

import sys
from collections.abc import Callable

from confluent_kafka import OFFSET_BEGINNING, Consumer, KafkaException, Producer

ATTEMPTS_MAX = 10
TIMEOUT_SECONDS = 30


def retry(call: Callable[[], object]) -> None:
    for attempt in range(1, ATTEMPTS_MAX + 1):
        try:
            call()
        except KafkaException as failure:
            if attempt == ATTEMPTS_MAX or not failure.args[0].retriable():
                raise
        else:
            return


def rewind(consumer: Consumer) -> None:
    for partition in consumer.committed(consumer.assignment(), TIMEOUT_SECONDS):
        partition.offset = partition.offset if partition.offset >= 0 else OFFSET_BEGINNING
        consumer.seek(partition)


def copy(consumer: Consumer, producer: Producer, output: str) -> None:
    lines = [message.value() for message in consumer.consume(500, 0.1) if not message.error()]
    if not lines:
        return
    offsets, member = consumer.position(consumer.assignment()), consumer.consumer_group_metadata()
    producer.begin_transaction()
    try:
        for line in lines:
            producer.produce(output, line.upper())
        retry(lambda: producer.send_offsets_to_transaction(offsets, member, TIMEOUT_SECONDS))
        retry(lambda: producer.commit_transaction(TIMEOUT_SECONDS))
    except KafkaException as failure:
        if not failure.args[0].txn_requires_abort():
            raise
        retry(lambda: producer.abort_transaction(TIMEOUT_SECONDS))
        rewind(consumer)


def main(servers: str, source: str, output: str) -> None:
    producer = Producer({"bootstrap.servers": servers, "transactional.id": "librdkafka-capitals"})
    retry(lambda: producer.init_transactions(TIMEOUT_SECONDS))
    consumer = Consumer(
        {
            "bootstrap.servers": servers,
            "group.id": "librdkafka-capitals",
            "auto.offset.reset": "earliest",
            "enable.auto.commit": False,
            "session.timeout.ms": 10_000,
        }
    )
    consumer.subscribe([source])
    while True:
        copy(consumer, producer, output)


if __name__ == "__main__":
    main(*sys.argv[1:])
