import { h } from '../lib/dom.js';
import { bytes, count, duration, UNKNOWN } from '../lib/format.js';
import { asPosition } from '../lib/input.js';
import { usePoll } from '../lib/poll.js';
import { href } from '../lib/route.js';
import { changeButton } from '../parts/change.js';
import { brokerLink, pageLink, topicLink } from '../parts/links.js';
import { badge, card, figures, heading, notice, when } from '../parts/page.js';
import { table } from '../parts/table.js';
import { mirrorBadge, mirrorNotice } from './mirrors.js';

/** @type {Table<LiveReplica>} */
const REPLICAS = {
  label: 'Replicas',
  empty: 'The state of replicas needs the Describe permission on the cluster.',
  keyOf: (row) => String(row.brokerId),
  columns: [
    { title: 'Broker', cell: (row) => brokerLink(row.brokerId) },
    { title: 'Role', cell: (row) => badge(row.replica?.role ?? (row.responds ? 'not_open' : 'no_response')) },
    { title: 'Term', kind: 'number', cell: (row) => count(row.replica?.leaderEpoch) },
    { title: 'Last index', kind: 'number', cell: (row) => count(row.replica?.statistics?.lastIndex) },
    { title: 'Committed', kind: 'number', cell: (row) => count(row.replica?.statistics?.committedIndex) },
    { title: 'Applied', kind: 'number', cell: (row) => count(row.replica?.appliedIndex) },
    { title: 'High watermark', kind: 'number', cell: (row) => count(row.replica?.highWatermark) },
    { title: 'Lag, entries', kind: 'number', cell: (row) => count(row.progress?.lagEntries) },
    { title: 'Silent for', kind: 'number', cell: (row) => duration(row.progress?.silentFor) },
    { title: 'Progress', cell: (row) => (row.progress ? badge(row.progress.caughtUp ? 'caught_up' : 'behind') : UNKNOWN) },
  ],
};

/**
 * @param {PageProps} props
 * @returns {Child}
 */
export function Partition({ params: { topic, partition } }) {
  const loaded = usePoll('partition', { topic, partition }, 1000);
  const row = loaded.data?.partition;
  const mirror = loaded.data?.mirror;
  return [
    heading({
      title: `${topic}-${partition}`,
      parent: [pageLink('topics', 'Topics'), topicLink(topic)],
      badge: row && [badge(row.health), row.moving && badge('moving'), mirror && mirrorBadge()],
      actions: row && [
        h('a.button', { href: href('topic', { name: topic, partition }) }, 'Records'),
        changeButton('Move', {
          title: 'Move partition', command: 'partition move', names: [topic, partition],
          fields: [{ name: '--to', label: 'Brokers', value: row.replicas.join(','), required: true, hint: 'The preferred leader comes first.' }],
        }),
        !mirror && changeButton('Trim', {
          title: 'Trim partition', command: 'topic trim', names: [topic], options: { '--partition': partition },
          fields: [{ name: '--to', label: 'First record to keep', convert: asPosition, required: true, hint: 'An offset, a time such as 1h ago, or end.' }],
        }, '.danger'),
      ],
    }),
    when(loaded, ({ partition: state, replicas }) => [
      mirror && mirrorNotice(),
      figures(
        ['Leader', state.leader === null ? 'None' : `Broker ${state.leader}`, `${state.inSync.length} of ${state.replicas.length} replicas in sync`],
        ['Log start offset', count(state.logStartOffset)],
        ['High watermark', count(state.highWatermark)],
        ['Size', bytes(state.bytes)]),
      replicas.map(({ brokerId, replica }) => replica?.statistics?.failure && notice(`Broker ${brokerId}: ${replica.statistics.failure}`, 'critical')),
      card('Raft state', table(REPLICAS, replicas), h('span.muted', 'As each broker reports it, every second')),
    ]),
  ];
}
