// Prints the offsets of a topic's records as kafkajs or @platformatic/kafka gets them, until it is killed.
'use strict';

const [client, servers, topic] = process.argv.slice(2);
const groupId = `${client}-${topic}`;

async function kafkajs() {
  const { Kafka, logLevel } = require('kafkajs');
  const consumer = new Kafka({ brokers: servers.split(','), logLevel: logLevel.NOTHING }).consumer({ groupId });
  await consumer.connect();
  await consumer.subscribe({ topics: [topic], fromBeginning: true });
  await consumer.run({ eachMessage: async ({ message }) => console.log(message.offset) });
}

async function platformatic() {
  const { Consumer } = require('@platformatic/kafka');
  const consumer = new Consumer({ clientId: 'test', bootstrapBrokers: servers.split(','), groupId, maxWaitTime: 200 });
  for await (const { offset } of await consumer.consume({ topics: [topic], mode: 'earliest' })) console.log(String(offset));
}

({ kafkajs, platformatic })[client]().catch((error) => {
  console.error(error);
  process.exit(1);
});
