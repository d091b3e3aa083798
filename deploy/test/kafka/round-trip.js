// Has kafkajs write records and read them back. Prints its version and the codecs that it has.
'use strict';

const assert = require('node:assert/strict');
const { readFileSync } = require('node:fs');
const { CompressionTypes, Kafka, logLevel } = require('kafkajs');
const { version } = require('kafkajs/package.json');

const CODECS = { none: CompressionTypes.None, gzip: CompressionTypes.GZIP };
const LARGEST_VALUE = 1_048_516; // alone and uncompressed it fills a batch of 1,048,588 bytes, the most that a topic takes
const RECORDS = 1000;
const SAMPLES = [
  { key: Buffer.from('key'), value: null, headers: {} },
  { key: Buffer.alloc(0), value: Buffer.alloc(0), headers: {} },
  { key: Buffer.from('key'), value: Buffer.from('value'), headers: { twice: [Buffer.from('1'), Buffer.alloc(0)] } },
  ...[1, 100, 10_000, 1_000_000, LARGEST_VALUE].map((size) => ({ key: null, value: Buffer.alloc(size), headers: {} })),
];

const [servers, name, loginFile] = process.argv.slice(2);
const login = loginFile ? JSON.parse(readFileSync(loginFile, 'utf8')) : {}; // settings for a closed cluster
const kafka = new Kafka({ clientId: name, brokers: servers.split(','), logLevel: logLevel.NOTHING, ...login });

async function read(topic, count) {
  const consumer = kafka.consumer({ groupId: topic });
  await consumer.connect();
  await consumer.subscribe({ topics: [topic], fromBeginning: true });
  const records = [];
  await new Promise((resolve, reject) => {
    consumer.on(consumer.events.CRASH, ({ payload }) => reject(payload.error));
    const eachMessage = async ({ message: { key, value, headers } }) => {
      records.push({ key, value, headers });
      if (records.length === count) resolve();
    };
    consumer.run({ eachMessage }).catch(reject);
  });
  await consumer.disconnect();
  return records;
}

async function main() {
  const producer = kafka.producer({ idempotent: true });
  await producer.connect();
  for (const [codec, compression] of Object.entries(CODECS)) {
    const topic = `${name}-${codec}`;
    for (const [offset, sample] of SAMPLES.entries()) {
      const [written] = await producer.send({ topic, compression, messages: [{ partition: 0, ...sample }] });
      assert.equal(written.baseOffset, String(offset));
    }
    assert.deepEqual(await read(topic, SAMPLES.length), SAMPLES, codec);
  }
  const tooLarge = { partition: 0, key: null, value: Buffer.alloc(LARGEST_VALUE + 1) };
  await assert.rejects(producer.send({ topic: `${name}-none`, messages: [tooLarge] }), { type: 'MESSAGE_TOO_LARGE' });

  const numbers = Array.from({ length: RECORDS }, (_, i) => ({ partition: 0, value: String(i) }));
  await producer.send({ topic: name, messages: numbers });
  await producer.disconnect();
  assert.deepEqual((await read(name, RECORDS)).map(({ value }) => value.toString()), numbers.map(({ value }) => value));
  console.log(version);
  console.log(Object.keys(CODECS).join(', '));
}

main().catch((error) => {
  console.error(error);
  process.exit(1);
});
