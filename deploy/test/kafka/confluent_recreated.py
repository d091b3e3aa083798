"""Has an idempotent librdkafka producer write 1 to 10 to a topic, and 11 to 20 after the topic was deleted and created again."""

import sys

import confluent_kafka
from confluent_kafka.admin import AdminClient, NewTopic

TIMEOUT_SECONDS = 30

servers, topic = sys.argv[1:]
admin = AdminClient({"bootstrap.servers": servers})
producer = confluent_kafka.Producer({"bootstrap.servers": servers, "enable.idempotence": True})


def create_and_write(numbers):
    failure = admin.create_topics([NewTopic(topic, 1, 3)], operation_timeout=TIMEOUT_SECONDS)[topic].exception()
    # A metadata request of the producer may have created the topic already.
    assert failure is None or failure.args[0].code() == confluent_kafka.KafkaError.TOPIC_ALREADY_EXISTS, failure
    errors = []
    for number in numbers:
        producer.produce(topic, b"%d" % number, on_delivery=lambda error, _: errors.append(error))
        assert producer.flush(TIMEOUT_SECONDS) == 0, f"{number} was not delivered"
        assert errors[-1] is None, f"{number} failed: {errors[-1]}"


create_and_write(range(1, 11))
admin.delete_topics([topic], operation_timeout=TIMEOUT_SECONDS)[topic].result()
create_and_write(range(11, 21))
