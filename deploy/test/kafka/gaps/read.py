"""Prints the offsets of a topic's records as one of the Python clients gets them, until it is killed."""

import asyncio
import sys

client, servers, topic = sys.argv[1:]


def kafka_python():
    import kafka

    for record in kafka.KafkaConsumer(topic, bootstrap_servers=servers, auto_offset_reset="earliest"):
        print(record.offset, flush=True)


def confluent():
    import confluent_kafka

    consumer = confluent_kafka.Consumer({"bootstrap.servers": servers, "group.id": f"confluent-{topic}", "auto.offset.reset": "earliest"})
    consumer.subscribe([topic])
    while True:
        record = consumer.poll()
        assert not record.error(), record.error()
        print(record.offset(), flush=True)


async def aio():
    import aiokafka

    async with aiokafka.AIOKafkaConsumer(topic, bootstrap_servers=servers, auto_offset_reset="earliest") as consumer:
        async for record in consumer:
            print(record.offset, flush=True)


{"kafka-python": kafka_python, "confluent-kafka": confluent, "aiokafka": lambda: asyncio.run(aio())}[client]()
