// One transaction with kafkajs; see the script `run`.
'use strict';

const { once } = require('node:events');
const { Kafka, logLevel } = require('kafkajs');

const [servers, topic] = process.argv.slice(2);
const FENCED = ['INVALID_PRODUCER_EPOCH', 'PRODUCER_FENCED'];

async function main() {
  const producer = new Kafka({ brokers: servers.split(','), logLevel: logLevel.NOTHING }).producer({ transactionalId: topic });
  await producer.connect();
  const transaction = await producer.transaction();
  await transaction.send({ topic, messages: [0, 1, 2].map((partition) => ({ partition, value: 'record' })) });
  console.log('open');
  await once(process.stdin, 'data');
  try {
    await transaction.commit();
    console.log('committed');
  } catch (error) {
    if (!FENCED.includes(error.type)) throw error;
    console.log('fenced');
  }
  await producer.disconnect();
}

main().catch((error) => {
  console.error(error);
  process.exit(1);
});
