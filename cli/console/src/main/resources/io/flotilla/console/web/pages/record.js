import { download, messageOf, setup } from '../lib/api.js';
import { h, use } from '../lib/dom.js';
import { bytes, instant, ZONE } from '../lib/format.js';
import { usePoll } from '../lib/poll.js';
import { openChange } from '../parts/change.js';
import { pageLink, recordLink, topicLink } from '../parts/links.js';
import { heading, notice, when } from '../parts/page.js';
import { table } from '../parts/table.js';
import { mirrorBadge } from './mirrors.js';
import { produceAgain } from './produce.js';

const { useState } = preactHooks;

/** @type {Record<string, string>} */
export const FORMATS = { auto: 'Automatic', json: 'JSON', text: 'Text', hex: 'Hex', protobuf: 'Protobuf', avro: 'Avro' };

/** Longer JSON is not colored, because each token would be an element. */
const COLORED_LENGTH_MAX = 50_000;

const JSON_TOKEN = /("(?:[^"\\]|\\.)*":?|-?\d[\d.eE+-]*|true|false|null)/;

/**
 * Shows a key or a value on one line, or says that it is null or empty.
 * @param {Decoded | null} part
 * @returns {Element_}
 */
export function preview(part) {
  if (!part?.size) {
    return h('span.absent-value', part ? 'empty' : 'null');
  }
  return h('span.preview', { title: part.problem }, part.format === 'hex' && h('span.tag', 'hex'), part.text, part.truncated && '…');
}

/**
 * @param {Decoded} part
 * @returns {Child}
 */
function colored({ format, text }) {
  if (format === 'text' || format === 'hex' || text.length > COLORED_LENGTH_MAX) {
    return text;
  }
  /** @type {(token: string) => string} */
  const kindOf = (token) => (token.endsWith(':') ? 'name' : (token.startsWith('"') ? 'string' : 'literal'));
  return text.split(JSON_TOKEN).map((token, index) => (index % 2 ? h(`span.json-${kindOf(token)}`, token) : token));
}

/**
 * @param {string} title
 * @param {Decoded | null} part
 * @returns {Child}
 */
function block(title, part) {
  return [
    h('h2', title, part && h('span.muted', `${FORMATS[part.format]}, ${bytes(part.size)}`)),
    part?.problem && notice(part.problem, 'warning'),
    part?.size ? h('pre.output', { tabIndex: 0, role: 'group', 'aria-label': title }, colored(part)) : h('p', preview(part)),
    part?.truncated && notice('Only the beginning is shown. A download has all of it.'),
  ];
}

/**
 * @param {Blob} content
 * @param {string} name
 * @returns {void}
 */
export function save(content, name) {
  const link = Object.assign(document.createElement('a'), { href: URL.createObjectURL(content), download: name });
  link.click();
  URL.revokeObjectURL(link.href);
}

/**
 * One record in full.
 * @param {{topic: string, mirror: boolean, params: Parameters_}} props the parameters name its partition and offset, or its key
 * @returns {Child}
 */
export function RecordDetails({ topic, mirror, params }) {
  const [format, setFormat] = useState(String(params.format ?? 'auto'));
  const [error, setError] = useState('');
  return when(usePoll('record', { ...params, topic, format }, 0), (record) => {
    const { partition, startOffset: offset } = record;
    /** @type {(text: string, part: string, action: (content: Blob) => unknown) => Element_} */
    const button = (text, part, action) => h('button.small', {
      type: 'button',
      onClick: () => download({ topic, partition, offset, part }).then(action).then(() => '', messageOf).then(setError),
    }, text);
    const name = `${topic}-${partition}-${record.offset}`;
    return h('div.record',
      h('header',
        h('span', recordLink({ topic, partition }, offset, `Partition ${partition}, offset ${record.offset}`), h('span.muted', ` · ${instant(record.timestamp)} ${ZONE}`)),
        h('div.actions',
          h('select', { 'aria-label': 'Format of the value', value: format, onChange: (/** @type {{target: HTMLSelectElement}} */ { target }) => setFormat(target.value) },
            Object.entries(FORMATS).map(([value, text]) => h('option', { value }, text))),
          record.value && button('Download value', 'value', (content) => save(content, `${name}.bin`)),
          button('Download record', 'jsonl', (content) => save(content, `${name}.jsonl`)),
          !setup.get().readOnly && button('Send again', 'jsonl', async (line) => openChange(produceAgain(topic, await line.text(), mirror))))),
      error && notice(error, 'critical'),
      block('Key', record.key),
      block('Value', record.value),
      h('h2', 'Headers', record.headerCount > record.headers.length && h('span.muted', `the first ${record.headers.length} of ${record.headerCount}`)),
      table({
        label: `Headers of ${name}`,
        empty: 'None',
        keyOf: ({ index }) => String(index),
        columns: [{ title: 'Name', cell: ({ key }) => h('span.preview', key) }, { title: 'Value', cell: ({ value }) => preview(value) }],
      }, record.headers.map((header, index) => ({ ...header, index }))));
  });
}

/**
 * @param {PageProps} props
 * @returns {Child}
 */
export function RecordPage({ params }) {
  const mirror = usePoll('topic', { name: params.topic }, 0).data?.topic.mirror ?? false;
  return [
    heading({
      title: params.key ? 'Latest record of the key' : 'Record',
      parent: [pageLink('topics', 'Topics'), topicLink(params.topic)],
      badge: mirror && mirrorBadge(),
    }),
    h('section.card', use(RecordDetails, { topic: params.topic, mirror, params })),
  ];
}
