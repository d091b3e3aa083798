// Starts kafkajs consumers whose committed offset is below the log start offset. To reset it, kafkajs commits -2 (earliest) or -1 (latest).
'use strict';

const assert = require('node:assert/strict');
const { setTimeout: delay } = require('node:timers/promises');
const { Kafka, logLevel } = require('kafkajs');

const COMMITTED = 2;
const LOG_START = 5;
const LOG_END = 10;

const [servers, topic] = process.argv.slice(2);
const kafka = new Kafka({ brokers: servers.split(','), logLevel: logLevel.NOTHING });

// Resolves to the first offset that a consumer gets. Rejects if the consumer crashes and does not restart by itself.
async function firstOffset(consumer, fromBeginning) {
  await consumer.connect();
  await consumer.subscribe({ topics: [topic], fromBeginning });
  return new Promise((resolve, reject) => {
    consumer.on(consumer.events.CRASH, ({ payload }) => payload.restart || reject(payload.error));
    consumer.run({ eachMessage: async ({ message }) => resolve(Number(message.offset)) }).catch(reject);
  });
}

async function main() {
  const admin = kafka.admin();
  const producer = kafka.producer();
  await Promise.all([admin.connect(), producer.connect()]);
  await admin.createTopics({ topics: [{ topic, numPartitions: 1 }] });
  await producer.send({ topic, messages: Array.from({ length: LOG_END }, () => ({ value: 'old' })) });
  const groups = [`${topic}-earliest`, `${topic}-latest`];
  await Promise.all(groups.map((groupId) => admin.setOffsets({ groupId, topic, partitions: [{ partition: 0, offset: String(COMMITTED) }] })));
  await admin.deleteTopicRecords({ topic, partitions: [{ partition: 0, offset: String(LOG_START) }] });

  const offsets = Promise.all(groups.map((groupId) => firstOffset(kafka.consumer({ groupId }), groupId.endsWith('earliest'))));
  // The consumer that resets to the end gets only what is written afterward.
  while (!(await Promise.race([offsets, delay(200)]))) {
    await producer.send({ topic, messages: [{ value: 'new' }] });
  }

  const [earliest, latest] = await offsets;
  assert.equal(earliest, LOG_START);
  assert.ok(latest >= LOG_END, `the consumer that resets to the end started at ${latest}`);
}

main().then(
  () => process.exit(0), // disconnecting would wait for the pending fetches
  (error) => {
    console.error(error);
    process.exit(1);
  },
);
