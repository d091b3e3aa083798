import { h, use } from '../lib/dom.js';
import { bytes, count, duration, rounded, time, ZONE } from '../lib/format.js';
import { asNumber } from '../lib/input.js';
import { usePoll } from '../lib/poll.js';
import { changeButton } from '../parts/change.js';
import { topicLink } from '../parts/links.js';
import { badge, heading, staleness, tabs, when } from '../parts/page.js';
import { list, listParams } from '../parts/table.js';
import { mirrorBadge } from './mirrors.js';

/** @type {Change} */
const CREATE = {
  title: 'Create topic',
  command: 'topic create',
  fields: [
    { name: 'name', label: 'Name', required: true },
    { name: '--partitions', label: 'Partitions', convert: asNumber, placeholder: "The cluster's default" },
    { name: '--replication-factor', label: 'Replication factor', placeholder: "The cluster's default" },
    { name: '--set', label: 'Settings', type: 'lines', placeholder: 'retention.ms=7d', hint: 'One NAME=VALUE on each line.' },
  ],
};

/** @type {Table<TopicRow>} */
const TOPICS = {
  label: 'Topics',
  empty: 'There are no topics yet.',
  keyOf: (topic) => topic.name,
  columns: [
    { title: 'Name', sort: 'name', cell: (topic) => h('span.chips', topicLink(topic.name), topic.compacted && badge('compacted'), topic.mirror && mirrorBadge()) },
    { title: 'State', cell: (topic) => badge(topic.totals.health) },
    { title: 'Partitions', kind: 'number', sort: 'partitions', cell: (topic) => count(topic.partitions) },
    { title: 'Replicas', kind: 'number', cell: (topic) => count(topic.replicationFactor) },
    { title: 'Offsets', kind: 'number', sort: 'records', cell: (topic) => count(topic.totals.records) },
    { title: 'Size', kind: 'number', sort: 'bytes', cell: (topic) => bytes(topic.totals.bytes) },
    { title: 'Records/s', kind: 'number', sort: 'rate', cell: (topic) => rounded(topic.totals.recordsPerSecond) },
  ],
};

/** @type {Table<DeletedTopic>} */
const DELETED = {
  label: 'Deleted topics',
  empty: 'No deleted topic can be restored.',
  keyOf: ({ topic }) => topic.topicId,
  columns: [
    { title: 'Name', cell: ({ topic }) => topic.name },
    { title: 'Partitions', kind: 'number', cell: ({ topic }) => count(topic.partitionCount) },
    { title: `Deleted (${ZONE})`, kind: 'word', cell: (deleted) => time(deleted.deletedAt) },
    { title: 'Purged in', kind: 'word', cell: (deleted) => duration(deleted.timeLeft) },
    {
      title: 'Actions',
      kind: 'actions',
      cell: ({ topic }) => [
        changeButton('Undelete', { title: 'Undelete topic', command: 'topic undelete', names: [topic.topicId] }, '.small'),
        changeButton('Purge', { title: 'Purge topic', command: 'topic delete', names: [topic.topicId], options: { '--now': '' } }, '.small.danger'),
      ],
    },
  ],
};

/** @returns {Child} */
function Current() {
  return when(usePoll('topics', listParams()), ({ topics, stale }) => [staleness(stale), list(TOPICS, topics)]);
}

/** @returns {Child} */
function Deleted() {
  return when(usePoll('deleted-topics', listParams()), (topics) => list(DELETED, topics));
}

/** @returns {Child} */
export function Topics() {
  return [
    heading({ title: 'Topics', actions: changeButton('Create topic', CREATE, '.primary') }),
    tabs({}, { current: () => use(Current, {}), deleted: () => use(Deleted, {}) }),
  ];
}
