import { exportRecords, messageOf } from '../lib/api.js';
import { h, submitted, use } from '../lib/dom.js';
import { bytes, instant, plural, ZONE } from '../lib/format.js';
import { asPosition } from '../lib/input.js';
import { revision } from '../lib/poll.js';
import { href, setParams } from '../lib/route.js';
import { useSearch } from '../lib/search.js';
import { field } from '../parts/field.js';
import { icon } from '../parts/icons.js';
import { notice } from '../parts/page.js';
import { table } from '../parts/table.js';
import { FORMATS, preview, RecordDetails, save } from './record.js';

const { useState } = preactHooks;

const STARTS = { newest: 'Newest', oldest: 'Oldest', position: 'Offset or time' };
const KINDS = { text: 'Text contains', key: 'Key equals', header: 'Header equals', json: 'JSON field', regex: 'Regular expression' };

/** @type {Record<string, string>} */
const EXAMPLES = { text: 'Any text', key: 'customer-7', header: 'source=web', json: "/total >= 100 and /city = 'Oslo'", regex: 'error|time-?out' };

/**
 * @param {{topic: TopicRow, params: Record<string, string>}} props
 * @returns {Element_}
 */
function SearchForm({ topic, params }) {
  const [draft, setDraft] = useState(params);
  /** @type {(event: {target: HTMLInputElement}) => void} */
  const onInput = ({ target }) => setDraft({ ...draft, [target.name]: target.value });
  const onSubmit = submitted((values) => {
    setParams(values);
    revision.set(revision.get() + 1);
  });
  const following = Boolean(params.follow);
  return h('form.search', { onSubmit, onInput },
    field({ name: 'start', label: 'Start', choices: STARTS, value: params.start }),
    draft.start === 'position' && field({ name: 'at', label: 'At', value: params.at, placeholder: '42 or 1h ago', required: true }),
    field({ name: 'until', label: 'End before', value: params.until, placeholder: 'Offset or time' }),
    field({ name: 'partition', label: 'Partition', value: params.partition, placeholder: 'All' }),
    field({ name: 'format', label: 'Values', choices: FORMATS, value: params.format }),
    field({ name: 'kind', label: 'Filter', choices: KINDS, value: params.kind }),
    field({ name: 'match', label: 'Matches', value: params.match, placeholder: EXAMPLES[draft.kind ?? 'text'] }),
    h('div.actions',
      topic.compacted && draft.kind === 'key' && draft.match && h('a.button', { href: href('record', { topic: topic.name, key: draft.match }) }, 'Get latest'),
      h('button.primary', { type: 'submit' }, 'Search'),
      h('button', { type: 'button', 'aria-pressed': following, onClick: () => setParams({ follow: following ? null : 1 }) }, icon(following ? 'pause' : 'play'), 'Follow')));
}

/**
 * @param {Search} search
 * @param {boolean} following
 * @returns {string} what was found, and what is still unread
 */
function progress({ rows, readBytes, unreadOffsets, running, failed, withoutLeader }, following) {
  let rest = `${plural(unreadOffsets, 'offset')} ${following ? 'skipped' : 'not read yet'}`;
  if (unreadOffsets === '0') {
    rest = running || failed || withoutLeader.length ? '' : 'nothing is left to read';
  }
  return [running && 'Searching…', `${plural(rows.length, 'record')} shown`, `${bytes(readBytes)} read`, rest].filter(Boolean).join(' · ');
}

/**
 * @param {{topic: TopicRow, params: Record<string, string>}} props
 * @returns {Element_}
 */
export function Records({ topic, params }) {
  const { start, partition, kind, match, format } = params;
  const [at, until] = [params.at, params.until].map((text) => text && asPosition(text));
  const following = Boolean(params.follow);
  const { search, stop, resume } = useSearch({ topic: topic.name, start, at, until, partition, kind, match, format }, following);
  const [expanded, setExpanded] = useState('');
  const [error, setError] = useState('');
  const download = () => exportRecords(topic.name, search.rows).then((content) => save(content, `${topic.name}.jsonl`)).then(() => '', messageOf).then(setError);
  /** @type {(row: RecordRow) => string} */
  const keyOf = (row) => `${row.partition} ${row.offset}`;
  /** @type {(row: RecordRow) => Element_} */
  const expander = (row) => h('button.expander', {
    type: 'button',
    'aria-expanded': expanded === keyOf(row),
    onClick: () => setExpanded(expanded === keyOf(row) ? '' : keyOf(row)),
  }, icon('expand'), instant(row.timestamp));
  return h('section.card.records', { 'aria-busy': search.running },
    use(SearchForm, { topic, params }),
    search.problem && notice(search.problem, 'critical'),
    error && notice(error, 'critical'),
    search.withoutLeader.length > 0 && notice(`These partitions have no leader, and were not searched: ${search.withoutLeader.join(', ')}`, 'warning'),
    h('div.progress',
      h('span.muted', { role: following ? undefined : 'status' }, progress(search, following)),
      h('div.actions',
        search.rows.length > 0 && h('button.small', { type: 'button', onClick: download }, 'Download results'),
        search.unread.length > 0 && h('button.small', { type: 'button', onClick: search.running ? stop : resume }, search.running ? 'Stop' : 'Continue'))),
    table({
      label: 'Records',
      empty: search.running ? 'Searching…' : 'No record was found.',
      keyOf,
      detail: (row) => expanded === keyOf(row) && use(RecordDetails, { topic: topic.name, mirror: topic.mirror, params: { partition: row.partition, offset: row.startOffset, format } }),
      columns: [
        { title: `Time (${ZONE})`, kind: 'word', cell: expander },
        { title: 'Partition', kind: 'number', cell: (row) => row.partition },
        { title: 'Offset', kind: 'number', cell: (row) => row.offset },
        { title: 'Key', kind: 'key', cell: (row) => preview(row.key) },
        { title: 'Value', kind: 'value', cell: (row) => preview(row.value) },
      ],
    }, search.rows));
}
