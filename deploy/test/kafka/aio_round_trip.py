"""Has aiokafka write records and read them back. Prints the codecs that it has without further packages."""

import asyncio
import sys

from aiokafka import AIOKafkaConsumer, AIOKafkaProducer, TopicPartition
from samples import LARGEST_VALUE, SAMPLES

CODECS = [None, "gzip"]
RECORDS = 1000

servers, name = sys.argv[1:]


async def write_samples(codec):
    settings = {"compression_type": codec, "max_request_size": 2 * LARGEST_VALUE}
    async with AIOKafkaProducer(bootstrap_servers=servers, **settings) as producer:
        for key, value, headers in SAMPLES:
            await producer.send_and_wait(f"{name}-{codec}", value, key, partition=0, headers=headers)


async def write_numbers(numbers):
    async with AIOKafkaProducer(bootstrap_servers=servers, enable_idempotence=True) as producer:
        await asyncio.gather(*[await producer.send(name, value, partition=0) for _, value, _ in numbers])


async def expect(records_by_topic):
    read = {topic: [] for topic in records_by_topic}
    async with AIOKafkaConsumer(*read, bootstrap_servers=servers, group_id=name, auto_offset_reset="earliest") as consumer:
        for _ in range(sum(map(len, records_by_topic.values()))):
            record = await consumer.getone()
            read[record.topic].append((record.key, record.value, list(record.headers)))
        await consumer.commit()
        for topic, records in records_by_topic.items():
            assert read[topic] == records, topic
            assert await consumer.committed(TopicPartition(topic, 0)) == len(records), topic


async def main():
    numbers = [(None, b"%d" % i, []) for i in range(RECORDS)]
    await asyncio.gather(write_numbers(numbers), *map(write_samples, CODECS))
    await expect({name: numbers, **{f"{name}-{codec}": SAMPLES for codec in CODECS}})
    print(", ".join(codec or "none" for codec in CODECS))


asyncio.run(main())
