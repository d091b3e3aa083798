"""One transaction with aiokafka; see the script `run`."""

import asyncio
import sys

from aiokafka import AIOKafkaProducer
from aiokafka.errors import ProducerFenced

servers, topic = sys.argv[1:]


async def main():
    async with AIOKafkaProducer(bootstrap_servers=servers, transactional_id=topic) as producer:
        await producer.begin_transaction()
        for partition in range(3):
            await producer.send_and_wait(topic, b"record", partition=partition)
        print("open", flush=True)
        await asyncio.to_thread(input)
        await producer.commit_transaction()


try:
    asyncio.run(main())
    print("committed")
except ProducerFenced:
    print("fenced")
