import { h, use } from '../lib/dom.js';
import { bytes, count, duration, plural, rounded, UNKNOWN } from '../lib/format.js';
import { asNumber } from '../lib/input.js';
import { usePoll } from '../lib/poll.js';
import { href } from '../lib/route.js';
import { changeButton } from '../parts/change.js';
import { Charts } from '../parts/chart.js';
import { findings } from '../parts/findings.js';
import { brokerLink, pageLink, partitionLink } from '../parts/links.js';
import { badge, card, figures, heading, tabs, when } from '../parts/page.js';
import { list, listParams, table } from '../parts/table.js';
import { GroupList } from './groups.js';
import { mirrorBadge, mirrorNotice } from './mirrors.js';
import { produce } from './produce.js';
import { Records } from './records.js';

/** Removing it promotes the topic, without the checks of `flotilla mirror promote`. */
const MIRROR_SOURCE = 'mirror.source.topic.id';

const RETENTION = ['retention.ms', 'retention.bytes'];

/** @type {ChartDefinition[]} */
const CHARTS = [
  { title: 'Records per second', format: rounded, series: { records_in: 'In' } },
  { title: 'Size', format: bytes, binary: true, series: { size: 'One replica' } },
];

/**
 * @param {{topic: string}} props
 * @returns {Child}
 */
function Partitions({ topic }) {
  return when(usePoll('partitions', { topic, ...listParams() }, 1000), (partitions) => list({
    label: 'Partitions',
    empty: 'The partitions are not sampled yet.',
    keyOf: (row) => String(row.partition),
    columns: [
      { title: 'Partition', sort: 'partition', cell: ({ partition }) => partitionLink({ topic, partition }) },
      { title: 'State', cell: (row) => h('span.chips', badge(row.health), row.moving && badge('moving')) },
      { title: 'Leader', sort: 'leader', cell: (row) => (row.leader === null ? UNKNOWN : brokerLink(row.leader)) },
      { title: 'Replicas', cell: (row) => h('span.replicas', row.replicas.map((id) => brokerLink(id, !row.inSync.includes(id)))) },
      { title: 'Log start', kind: 'number', cell: (row) => count(row.logStartOffset) },
      { title: 'High watermark', kind: 'number', sort: 'end', cell: (row) => count(row.highWatermark) },
      { title: 'Size', kind: 'number', sort: 'bytes', cell: (row) => bytes(row.bytes) },
    ],
  }, partitions));
}

/**
 * @param {Setting} setting
 * @returns {string} a time or a size with its unit, to follow the exact value
 */
function readable({ name, value }) {
  if (!/\.(ms|bytes)$/.test(name) || value === '0') return '';
  if (value === '-1' || !Number.isSafeInteger(Number(value))) return ' · no limit';
  return ` · ${name.endsWith('.ms') ? duration(Number(value)) : bytes(value)}`;
}

/**
 * @param {TopicData} details
 * @returns {Element_}
 */
function settings({ topic, settings: rows }) {
  const names = [topic.name];
  /** @type {(setting: Setting) => Child} */
  const actions = ({ name, value, isDefault }) => name !== MIRROR_SOURCE && [
    !isDefault && changeButton('Reset', { title: 'Reset setting', command: 'topic alter', names, options: { '--unset': name } }, '.small'),
    changeButton('Edit', {
      title: 'Change setting',
      command: 'topic alter',
      names,
      fields: [{ name: 'value', label: name, value, required: true, hint: 'Times and sizes may have a unit, as in 7d or 64MiB.' }],
      complete: (values) => ({ options: { '--set': `${name}=${values.value}` } }),
    }, '.small'),
  ];
  /** @type {(setting: Setting) => string} */
  const remark = (setting) => (topic.mirror && RETENTION.includes(setting.name) ? ' · does not apply to a mirror topic' : readable(setting));
  return card('Settings', table({
    label: 'Settings',
    empty: 'The brokers report no settings.',
    keyOf: (setting) => setting.name,
    columns: [
      { title: 'Name', kind: 'word', cell: (setting) => h('code', setting.name) },
      { title: 'Value', kind: 'word', cell: (setting) => [h('code', setting.value), h('span.muted', remark(setting))] },
      { title: 'From', cell: (setting) => (setting.isDefault ? badge('default') : badge('topic', 'info')) },
      { title: 'Actions', kind: 'actions', cell: actions },
    ],
  }, rows), [
    changeButton('Add partitions', {
      title: 'Add partitions', command: 'topic add-partitions', names,
      fields: [{ name: '--partitions', label: 'Partitions afterward', convert: asNumber, value: String(topic.partitions), required: true }],
    }, '.small'),
    changeButton('Change replication factor', {
      title: 'Change replication factor', command: 'topic replication', names,
      fields: [{ name: '--replication-factor', label: 'Replicas of each partition', value: String(topic.replicationFactor), required: true }],
    }, '.small'),
  ]);
}

/**
 * @param {PageProps} props
 * @returns {Child}
 */
export function Topic({ params }) {
  const { name } = params;
  const loaded = usePoll('topic', { name });
  const archived = usePoll('topic-storage', { topic: name }, 10_000).data?.archivedBytes ?? null;
  const row = loaded.data?.topic;
  return [
    heading({
      title: name,
      parent: pageLink('topics', 'Topics'),
      badge: row && [badge(row.totals.health), row.compacted && badge('compacted'), row.mirror && mirrorBadge()],
      actions: row && [
        !row.mirror && changeButton('Produce a record', produce(name)),
        changeButton('Delete', { title: 'Delete topic', command: 'topic delete', names: [name], then: href('topics', { tab: 'deleted' }) }, '.danger'),
      ],
    }),
    when(loaded, (details) => [
      details.topic.mirror && mirrorNotice(details.mirror),
      findings(details.findings),
      figures(
        ['Partitions', count(details.topic.partitions), `${plural(details.topic.replicationFactor, 'replica')} each`],
        ['Offsets', count(details.topic.totals.records), 'from log start to end'],
        ['Size', bytes(details.topic.totals.bytes), archived === null ? 'of one replica' : `of one replica; ${bytes(archived)} archived`],
        ['Records/s', rounded(details.topic.totals.recordsPerSecond)]),
      tabs({ name }, {
        records: () => use(Records, { topic: details.topic, params }),
        partitions: () => use(Partitions, { topic: name }),
        consumers: () => use(GroupList, { topic: name }),
        traffic: () => use(Charts, { scope: 'topic', name, charts: CHARTS }),
        settings: () => settings(details),
      }),
    ]),
  ];
}
