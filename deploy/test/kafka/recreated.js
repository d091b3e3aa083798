// Has an idempotent kafkajs producer write 1 to 10 to a topic, and 11 to 20 after the topic was deleted and created again.
'use strict';

const { Kafka, logLevel } = require('kafkajs');

const [servers, topic] = process.argv.slice(2);
const kafka = new Kafka({ brokers: servers.split(','), logLevel: logLevel.NOTHING });

async function main() {
  const admin = kafka.admin();
  const producer = kafka.producer({ idempotent: true });
  await Promise.all([admin.connect(), producer.connect()]);
  const createAndWrite = async (first, last) => {
    await admin.createTopics({ topics: [{ topic, numPartitions: 1 }] });
    for (let number = first; number <= last; number++) {
      await producer.send({ topic, messages: [{ value: String(number) }] });
    }
  };

  await createAndWrite(1, 10);
  await admin.deleteTopics({ topics: [topic] });
  await createAndWrite(11, 20);
  await Promise.all([admin.disconnect(), producer.disconnect()]);
}

main().catch((error) => {
  console.error(error);
  process.exit(1);
});
