// Has kafkajs read a topic one batch at a time up to an offset, and prints the offsets that came.
'use strict';

const { Kafka, logLevel } = require('kafkajs');

const [servers, topic, last] = process.argv.slice(2);
const kafka = new Kafka({ brokers: servers.split(','), logLevel: logLevel.NOTHING });

async function main() {
  const consumer = kafka.consumer({ groupId: `kafkajs-${topic}`, maxBytesPerPartition: 1 });
  await consumer.connect();
  await consumer.subscribe({ topics: [topic], fromBeginning: true });
  await new Promise((resolve, reject) => {
    const eachMessage = async ({ message: { offset } }) => {
      console.log(offset);
      if (offset === last) resolve();
    };
    consumer.run({ eachMessage }).catch(reject);
  });
  await consumer.disconnect();
}

main().catch((error) => {
  console.error(error);
  process.exit(1);
});
