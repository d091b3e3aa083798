"""One transaction with librdkafka; see the script `run`."""

import sys

from confluent_kafka import KafkaError, KafkaException, Producer

TIMEOUT_SECONDS = 60

servers, topic = sys.argv[1:]
producer = Producer({"bootstrap.servers": servers, "transactional.id": topic})
producer.init_transactions(TIMEOUT_SECONDS)
producer.begin_transaction()
for partition in range(3):
    producer.produce(topic, b"record", partition=partition)
assert producer.flush(TIMEOUT_SECONDS) == 0
print("open", flush=True)
input()
try:
    producer.commit_transaction(TIMEOUT_SECONDS)
    print("committed")
except KafkaException as failure:
    if failure.args[0].code() not in (KafkaError._FENCED, KafkaError.PRODUCER_FENCED):
        raise
    print("fenced")
