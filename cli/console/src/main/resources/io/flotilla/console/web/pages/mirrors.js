import { h } from '../lib/dom.js';
import { count, duration, plural, UNKNOWN } from '../lib/format.js';
import { usePoll } from '../lib/poll.js';
import { pageLink, partitionLink, topicLink } from '../parts/links.js';
import { badge, card, heading, meter, staleness, when } from '../parts/page.js';
import { list, listParams } from '../parts/table.js';

/** @type {Record<MirrorRow['state'], string>} */
const TONES = { following: 'good', catching_up: 'info', unknown: 'neutral', stopped: 'critical', not_running: 'critical' };

/** @type {(mirror: MirrorRow) => Element_} */
const stateOf = ({ state }) => badge(state, TONES[state]);

/** @type {() => Element_} */
const promote = () => h('code', 'flotilla mirror promote');

/** @type {() => Element_} */
export const mirrorBadge = () => badge('mirror', 'info');

/**
 * @param {MirrorRow} mirror
 * @returns {Child}
 */
function firstCopy({ source, copiedFraction }) {
  if (copiedFraction === null) {
    return source === null ? UNKNOWN : 'Done';
  }
  return h('span.gauge', meter(copiedFraction), `${Math.floor(100 * copiedFraction)}%`);
}

/**
 * @param {MirrorRow} mirror
 * @returns {Child}
 */
function stoppedPartitions({ topic, stopped, stoppedCount }) {
  return stoppedCount > 0 && h('ul.body.reported', { 'aria-label': `Stopped partitions of ${topic}` },
    stopped.map(({ partition, reason }) => h('li', partitionLink({ topic, partition }), ' has stopped: ', reason)),
    stoppedCount > stopped.length && h('li.muted', `Not listed: ${plural(stoppedCount - stopped.length, 'stopped partition')}.`));
}

/** @type {Table<MirrorRow>} */
const MIRRORS = {
  label: 'Mirror topics',
  empty: 'There are no mirror topics.',
  keyOf: (mirror) => mirror.topic,
  detail: stoppedPartitions,
  columns: [
    { title: 'Topic', sort: 'name', cell: (mirror) => topicLink(mirror.topic) },
    { title: 'State', cell: stateOf },
    { title: 'Source', cell: (mirror) => h('span.software', mirror.source ?? UNKNOWN) },
    { title: 'Lag, records', kind: 'number', sort: 'records', cell: (mirror) => count(mirror.lagRecords) },
    { title: 'Behind by', kind: 'number', sort: 'lag', cell: (mirror) => duration(mirror.lag) },
    { title: 'First copy', kind: 'word', cell: firstCopy },
    { title: 'Last report', kind: 'number', cell: (mirror) => (mirror.source === null ? 'None' : `${duration(mirror.unreportedFor)} ago`) },
  ],
};

/**
 * Says why a mirror topic's pages do not offer the changes that its brokers refuse.
 * @param {MirrorRow | null} [mirror] adds its state
 * @returns {Element_}
 */
export function mirrorNotice(mirror) {
  return h('div.notice.info.mirror',
    h('p', h('strong', 'This topic is a read-only mirror'), ' of a topic in another cluster. It cannot be written or trimmed here, and its records are ',
      'deleted when the source deletes them, so its retention settings do not apply. ', promote(), ' makes it writable.'),
    mirror && h('p.chips', stateOf(mirror),
      mirror.source !== null && h('span', `Behind ${mirror.source} by ${duration(mirror.lag)} and ${plural(mirror.lagRecords ?? 0, 'record')}.`),
      pageLink('mirrors', 'All mirrors')));
}

/** @returns {Child} */
export function MirrorSummary() {
  const summary = usePoll('mirror-summary', {}, 5000).data;
  return summary && summary.topics > 0
    && h('p.muted', pageLink('mirrors', 'Mirror topics'), ` that follow their source: ${count(summary.following)} of ${count(summary.topics)}.`);
}

/** @returns {Child} */
export function Mirrors() {
  return [
    heading({ title: 'Mirrors' }),
    when(usePoll('mirrors', listParams()), ({ topics, problems, problemCount, stale }) => [
      staleness(stale),
      problemCount > 0 && card('Problems', h('ul.body.reported',
        problems.map((problem) => h('li', problem)),
        problemCount > problems.length && h('li.muted', `Not listed: ${plural(problemCount - problems.length, 'problem')}.`),
      ), h('span.muted', 'What the running mirrors cannot copy')),
      list(MIRRORS, topics),
      h('p.note', 'A mirror topic is a read-only copy of a topic in another cluster, with the same offsets. ',
        h('code', 'flotilla mirror run'), ' writes it, and ', promote(), ' makes it writable.'),
    ]),
  ];
}
