// Lists all topics with kafkajs while other clients create topics. kafkajs fails the request if any partition has no leader.
'use strict';

const assert = require('node:assert/strict');
const { Kafka, logLevel } = require('kafkajs');

const CREATORS = 2;
const TOPICS_EACH = 4;

const [servers, prefix] = process.argv.slice(2);
const kafka = new Kafka({ brokers: servers.split(','), logLevel: logLevel.NOTHING });

async function connected() {
  const admin = kafka.admin();
  await admin.connect();
  return admin;
}

async function create(creator) {
  const admin = await connected();
  for (let number = 0; number < TOPICS_EACH; number++) {
    await admin.createTopics({ topics: [{ topic: `${prefix}-${creator}-${number}`, numPartitions: 3 }] });
  }
}

async function main() {
  const admin = await connected();
  let creating = true;
  const created = Promise.all(Array.from({ length: CREATORS }, (_, creator) => create(creator))).finally(() => (creating = false));
  while (creating) {
    await admin.listTopics();
  }
  await created;

  const listed = (await admin.listTopics()).filter((topic) => topic.startsWith(`${prefix}-`));
  assert.equal(listed.length, CREATORS * TOPICS_EACH);
}

main().then(
  () => process.exit(0),
  (error) => {
    console.error(error);
    process.exit(1);
  },
);
