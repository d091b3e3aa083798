"""Has confluent-kafka write records and read them back. Prints its version and the codecs that it has."""

import json
import sys
from pathlib import Path

import confluent_kafka
from samples import LARGEST_VALUE, SAMPLES

CODECS = ["none", "gzip", "snappy", "lz4", "zstd"]
RECORDS = 1000

servers, name = sys.argv[1:3]
login = json.loads(Path(sys.argv[3]).read_text()) if sys.argv[3:] else {}  # settings for a closed cluster


def write(topic, records, *, alone=False, **settings):
    """The records' offsets or errors. With ``alone`` each has a batch of its own."""
    results = []
    producer = confluent_kafka.Producer({"bootstrap.servers": servers, "enable.idempotence": True, **login, **settings})
    for key, value, headers in records:
        producer.produce(
            topic, value, key, 0, headers=headers, on_delivery=lambda error, told: results.append(error or told.offset())
        )
        if alone:
            assert producer.flush(30) == 0
    assert producer.flush(30) == 0
    return results


def read(topic, count):
    consumer = confluent_kafka.Consumer(
        {"bootstrap.servers": servers, "group.id": topic, "auto.offset.reset": "earliest", **login}
    )
    consumer.subscribe([topic])
    records = []
    while len(records) < count:
        message = consumer.poll(30)
        assert message is not None and message.error() is None, message and message.error()
        records.append((message.key(), message.value(), message.headers() or []))
    consumer.close()
    return records


for codec in CODECS:
    settings = {"alone": True, "compression.type": codec, "message.max.bytes": 2 * LARGEST_VALUE}
    assert write(f"{name}-{codec}", SAMPLES, **settings) == list(range(len(SAMPLES))), codec
    assert read(f"{name}-{codec}", len(SAMPLES)) == SAMPLES, codec
(refused,) = write(f"{name}-none", [(None, b"x" * (LARGEST_VALUE + 1), [])], **{**settings, "compression.type": "none"})
assert refused.code() == confluent_kafka.KafkaError.MSG_SIZE_TOO_LARGE, refused

numbers = [(None, b"%d" % i, []) for i in range(RECORDS)]
assert write(name, numbers) == list(range(RECORDS))
assert read(name, RECORDS) == numbers
print(f"{confluent_kafka.version()[0]}, librdkafka {confluent_kafka.libversion()[0]}")
print(", ".join(CODECS))
