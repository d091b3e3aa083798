// The changes that write a record. Both give `flotilla produce` one JSON line.

const JSONL = { '--input-format': 'jsonl' };

/**
 * @param {string} topic
 * @returns {Change}
 */
export function produce(topic) {
  return {
    title: 'Produce a record',
    command: 'produce',
    names: [topic],
    options: JSONL,
    fields: [
      { name: 'key', label: 'Key', placeholder: 'None' },
      { name: 'value', label: 'Value', type: 'textarea' },
      { name: 'tombstone', label: 'Send a tombstone, which has no value', type: 'checkbox' },
      { name: 'headers', label: 'Headers', type: 'lines', hint: 'One NAME=VALUE on each line.' },
      { name: '--partition', label: 'Partition', placeholder: 'By key' },
    ],
    complete: ({ key, value, tombstone, headers }) => ({
      input: JSON.stringify({
        key: key || null,
        value: tombstone ? null : value,
        headers: headers.split(/\r?\n/).filter(Boolean).map((line) => line.split('='))
          .map(([name, ...rest]) => ({ key: name, value: rest.length ? rest.join('=') : null })),
      }),
    }),
  };
}

/**
 * @param {string} topic
 * @param {string} line the record as `flotilla consume -o jsonl` prints it
 * @param {boolean} mirror whether the topic is a mirror topic, which refuses the copy
 * @returns {Change} a copy of it, with a new timestamp
 */
export function produceAgain(topic, line, mirror) {
  const { partition, key, keyBase64, value, valueBase64, headers } = JSON.parse(line);
  return {
    title: 'Send again',
    command: 'produce',
    options: JSONL,
    fields: [
      { name: 'name', label: 'Topic', required: true, ...(mirror ? { hint: `${topic} is a read-only mirror, so name another topic.` } : { value: topic }) },
      { name: '--partition', label: 'Partition', value: String(partition), placeholder: 'By key' },
    ],
    complete: () => ({ input: JSON.stringify({ key, keyBase64, value, valueBase64, headers }) }),
  };
}
