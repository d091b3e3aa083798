"""Has an idempotent aiokafka producer write 1 to 10 to a topic, and 11 to 20 after the topic was deleted and created again."""

import asyncio
import sys

from aiokafka import AIOKafkaProducer
from aiokafka.admin import AIOKafkaAdminClient, NewTopic

servers, topic = sys.argv[1:]


async def create_and_write(admin, producer, numbers):
    await admin.create_topics([NewTopic(topic, 1, 3)])
    for number in numbers:
        await producer.send_and_wait(topic, b"%d" % number)


async def main():
    admin = AIOKafkaAdminClient(bootstrap_servers=servers)
    await admin.start()
    async with AIOKafkaProducer(bootstrap_servers=servers, enable_idempotence=True) as producer:
        await create_and_write(admin, producer, range(1, 11))
        await admin.delete_topics([topic])
        await create_and_write(admin, producer, range(11, 21))
    await admin.close()


asyncio.run(main())
