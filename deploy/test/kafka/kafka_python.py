"""Has kafka-python write records and read them back. Prints its version and the codecs that it has."""

import json
import sys
from pathlib import Path

import kafka
from kafka.errors import MessageSizeTooLargeError
from samples import LARGEST_VALUE, SAMPLES

CODECS = [None, "gzip", "snappy", "lz4", "zstd"]
RECORDS = 1000

servers, name = sys.argv[1].split(","), sys.argv[2]
login = json.loads(Path(sys.argv[3]).read_text()) if sys.argv[3:] else {}  # settings for a closed cluster


def read_samples(consumer):
    return [(record.key, record.value, record.headers) for record in (next(consumer) for _ in SAMPLES)]


for codec in CODECS:
    topic = f"{name}-{codec}"
    producer = kafka.KafkaProducer(
        bootstrap_servers=servers, retries=10, compression_type=codec, max_request_size=2 * LARGEST_VALUE, **login
    )
    for offset, (key, value, headers) in enumerate(SAMPLES):
        assert producer.send(topic, value, key, headers, partition=0).get(30).offset == offset
    if codec is None:
        try:
            producer.send(topic, b"x" * (LARGEST_VALUE + 1), partition=0).get(30)
            raise AssertionError("a record beyond the limit was taken")
        except MessageSizeTooLargeError:
            pass
    producer.close()
    consumer = kafka.KafkaConsumer(bootstrap_servers=servers, consumer_timeout_ms=10_000, **login)
    partition = kafka.TopicPartition(topic, 0)
    consumer.assign([partition])
    consumer.seek_to_beginning(partition)
    assert read_samples(consumer) == SAMPLES, codec
    consumer.close()

producer = kafka.KafkaProducer(bootstrap_servers=servers, retries=10, max_in_flight_requests_per_connection=1, **login)
sent = [producer.send(name, b"%d" % i, partition=0) for i in range(RECORDS)]
assert [each.get(30).offset for each in sent] == list(range(RECORDS))
producer.close()
consumer = kafka.KafkaConsumer(
    name, group_id=name, bootstrap_servers=servers, auto_offset_reset="earliest", consumer_timeout_ms=20_000, **login
)
assert [next(consumer).value for _ in range(RECORDS)] == [b"%d" % i for i in range(RECORDS)]
consumer.close()
print(kafka.__version__)
print(", ".join(codec or "none" for codec in CODECS))
