// Resumes groups of @platformatic/kafka after the records at their offsets were deleted. Each remaining record must arrive once.
'use strict';

const assert = require('node:assert/strict');
const { setTimeout: delay } = require('node:timers/promises');
const { Admin, Consumer, Producer } = require('@platformatic/kafka');

const GROUPS = 4;
const PARTITIONS = [0, 1, 2, 3, 4, 5];
const LOG_START = 10;
const LOG_END = 20;

/** Duplicates follow within milliseconds. */
const QUIET_MILLIS = 1500;

const [servers, topic] = process.argv.slice(2);
const client = { clientId: 'test', bootstrapBrokers: servers.split(',') };

async function resume(groupId) {
  const consumer = new Consumer({ ...client, groupId, maxWaitTime: 200 });
  const stream = await consumer.consume({ topics: [topic], mode: 'committed', fallbackMode: 'earliest' });
  const received = [];
  await new Promise((resolve, reject) => {
    stream.on('error', reject).on('data', ({ partition, offset }) => {
      if (received.push(`${partition}@${offset}`) === PARTITIONS.length * (LOG_END - LOG_START)) resolve();
    });
  });
  await delay(QUIET_MILLIS);
  await stream.close();
  await consumer.close();
  return received;
}

async function main() {
  const admin = new Admin(client);
  await admin.createTopics({ topics: [topic], partitions: PARTITIONS.length, replicas: 3 });
  await new Producer(client).send({
    messages: PARTITIONS.flatMap((partition) => Array.from({ length: LOG_END }, () => ({ topic, partition, value: Buffer.from('v') }))),
  });
  const groups = Array.from({ length: GROUPS }, (_, number) => `${topic}-${number}`);
  for (const groupId of groups) {
    await admin.alterConsumerGroupOffsets({
      groupId,
      topics: [{ name: topic, partitionOffsets: PARTITIONS.map((partition) => ({ partition, offset: 2n })) }],
    });
  }
  await admin.deleteRecords({ topics: [{ name: topic, partitions: PARTITIONS.map((partition) => ({ partition, offset: BigInt(LOG_START) })) }] });

  const expected = PARTITIONS.flatMap((partition) => Array.from({ length: LOG_END - LOG_START }, (_, i) => `${partition}@${LOG_START + i}`));
  for (const groupId of groups) {
    assert.deepEqual((await resume(groupId)).sort(), expected.sort());
  }
}

main().then(
  () => process.exit(0),
  (error) => {
    console.error(error);
    process.exit(1);
  },
);
