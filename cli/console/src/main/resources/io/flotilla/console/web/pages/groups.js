import { h, use } from '../lib/dom.js';
import { count, duration, UNKNOWN } from '../lib/format.js';
import { usePoll } from '../lib/poll.js';
import { groupLink, topicLink } from '../parts/links.js';
import { badge, heading, staleness, when } from '../parts/page.js';
import { list, listParams } from '../parts/table.js';

/** @type {Record<string, string>} */
const PROBLEMS = {
  offset_behind_retention: 'missed_records',
  rebalance_stuck: 'rebalance_stuck',
  consumer_stuck: 'stuck',
  group_waits_for_transaction: 'held_back',
  group_without_members: 'no_members',
};

/** @type {(group: GroupRow) => Element_} */
export const groupState = ({ phase, problem }) => (problem ? badge(PROBLEMS[problem] ?? problem, 'warning') : badge(phase));

/** @type {(group: GroupRow) => string} */
export const lagOf = ({ lag }) => (lag.partial && lag.records !== null ? '≥ ' : '') + count(lag.records);

/** @type {(millis: number | null) => string} */
export const catchUpOf = (millis) => (millis === 0 ? 'Keeps up' : duration(millis));

/** @type {Table<{group: GroupRow, catchUp: number | null}>} */
const GROUPS = {
  label: 'Consumer groups',
  empty: 'There are no consumer groups yet.',
  keyOf: ({ group }) => group.name,
  columns: [
    { title: 'Name', sort: 'name', cell: ({ group }) => groupLink(group.name) },
    { title: 'State', cell: ({ group }) => groupState(group) },
    { title: 'Lag', kind: 'number', sort: 'lag', cell: ({ group }) => lagOf(group) },
    { title: 'Behind by', kind: 'number', sort: 'age', cell: ({ group }) => duration(group.lag.age) },
    { title: 'Catches up in', kind: 'number', cell: ({ catchUp }) => catchUpOf(catchUp) },
    { title: 'Members', kind: 'number', sort: 'members', cell: ({ group }) => count(group.members) },
    {
      title: 'Topics',
      cell: ({ group: { topics, topicCount } }) => (topicCount
        ? h('span.chips', topics.map((topic) => h('span.chip', topicLink(topic))), topicCount > topics.length && h('span.muted', `and ${topicCount - topics.length} more`))
        : UNKNOWN),
    },
  ],
};

/**
 * @param {{topic?: string}} props with a topic, only its readers
 * @returns {Child}
 */
export function GroupList({ topic }) {
  return when(usePoll('groups', { topic, ...listParams() }), ({ groups, stale }) => [
    staleness(stale),
    list(topic ? { ...GROUPS, empty: 'No consumer group reads this topic.' } : GROUPS, groups),
    h('p.note', 'The coordinator measures lag every 10 seconds. “Behind by” is the age of the oldest record that a group has not processed.'),
  ]);
}

/** @returns {Child} */
export function Groups() {
  return [heading({ title: 'Consumer groups' }), use(GroupList, {})];
}
