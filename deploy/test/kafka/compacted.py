"""Fills a compacted topic, waits until it is compacted, and has kafka-python, confluent-kafka and Flotilla's SDK read it.

Prints the offsets that are left, for other clients to compare with. Every other record is superseded, and each is a compressed batch of
its own: so a batch without records stands in each gap. Readers ask for one batch at a time.
"""

import sys
import time

import confluent_kafka
import flotilla
import kafka

RECORDS = 40
SECONDS_MAX = 80
LEFT = [*range(1, RECORDS - 2, 2), RECORDS - 2, RECORDS - 1]

servers, topic = sys.argv[1].split(","), sys.argv[2]


def until_last(next_offset):
    offsets = [next_offset()]
    while offsets[-1] < RECORDS - 1:
        offsets.append(next_offset())
    return offsets


def read_by_kafka_python():
    consumer = kafka.KafkaConsumer(bootstrap_servers=servers, consumer_timeout_ms=20_000, max_partition_fetch_bytes=1)
    consumer.assign([kafka.TopicPartition(topic, 0)])
    consumer.seek_to_beginning()
    offsets = until_last(lambda: next(consumer).offset)
    consumer.close()
    return offsets


def read_by_confluent():
    consumer = confluent_kafka.Consumer({"bootstrap.servers": sys.argv[1], "group.id": topic, "max.partition.fetch.bytes": 1})
    consumer.assign([confluent_kafka.TopicPartition(topic, 0, 0)])
    offsets = until_last(lambda: consumer.poll(20).offset())
    consumer.close()
    return offsets


def read_by_flotilla():
    with flotilla.FlotillaClient(sys.argv[3]) as client, client.consumer() as consumer:
        consumer.assign([flotilla.TopicPartition(topic, 0)], "earliest")
        offsets = []
        while RECORDS - 1 not in offsets:
            offsets += [record.offset for record in consumer.poll(timeout=20)]
        return offsets


producer = kafka.KafkaProducer(bootstrap_servers=servers, retries=10, compression_type="gzip")
for offset in range(RECORDS):
    producer.send(topic, b"v" * 1000, b"%d" % (offset % 2 * offset), partition=0).get(30)
producer.close()

deadline = time.monotonic() + SECONDS_MAX
while (read := read_by_kafka_python()) != LEFT:
    assert time.monotonic() < deadline, read
    time.sleep(1)
assert read_by_confluent() == LEFT
assert read_by_flotilla() == LEFT
print(*LEFT, sep="\n")
