"""Has kafka-python read compacted partitions whose last records are tombstones that have expired, and then a record written later.

A broker may keep a partition's very last record, as Kafka does, which never compacts the active segment.
"""

import subprocess
import sys
import time

import kafka
from kafka.admin import NewTopic

COMPACTION_SECONDS_MAX = 70
TIMEOUT_SECONDS = 15
CONFIG = {"cleanup.policy": "compact", "segment.ms": "1000", "min.cleanable.dirty.ratio": "0", "delete.retention.ms": "100"}
DELETED = [(b"deleted", b"value"), (b"last", b"value"), (b"deleted", None), (b"last", None)]
LATER = (b"later", b"value")
KEPT_BY_PARTITION = {0: [(b"kept", b"value")], 1: []}

servers, topic = sys.argv[1:]


def await_compaction():
    """Reads with kcat, so that a failure of kafka-python is not mistaken for a compaction that has not happened yet."""
    deadline = time.monotonic() + COMPACTION_SECONDS_MAX
    command = ["kcat", "-b", servers, "-C", "-t", topic, "-o", "beginning", "-e", "-q", "-f", "%k "]
    while b"deleted" in (keys := subprocess.check_output(command, timeout=TIMEOUT_SECONDS).split()):
        assert time.monotonic() < deadline, f"the topic still has the keys {keys}"
        time.sleep(0.5)


def poll(consumer, seconds):
    return [(record.key, record.value) for records in consumer.poll(1000 * seconds).values() for record in records]


def check(partition, kept):
    consumer = kafka.KafkaConsumer(bootstrap_servers=servers)
    consumer.assign([kafka.TopicPartition(topic, partition)])
    consumer.seek_to_beginning()
    read = poll(consumer, TIMEOUT_SECONDS if kept else 1) + poll(consumer, 1)  # the second poll fetches what follows the last record
    producer.send(topic, LATER[1], LATER[0], partition=partition).get(TIMEOUT_SECONDS)
    while LATER not in read:
        more = poll(consumer, TIMEOUT_SECONDS)
        assert more, f"nothing follows {read}"
        read += more
    assert read in ([*kept, LATER], [*kept, DELETED[-1], LATER]), read
    consumer.close()


kafka.KafkaAdminClient(bootstrap_servers=servers).create_topics([NewTopic(topic, len(KEPT_BY_PARTITION), 3, topic_configs=CONFIG)])
producer = kafka.KafkaProducer(bootstrap_servers=servers, retries=10)
for partition, kept in KEPT_BY_PARTITION.items():
    for key, value in kept + DELETED:
        producer.send(topic, value, key, partition=partition).get(TIMEOUT_SECONDS)
await_compaction()
for partition, kept in KEPT_BY_PARTITION.items():
    check(partition, kept)
