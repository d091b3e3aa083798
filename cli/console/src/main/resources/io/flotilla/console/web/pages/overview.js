import { h, use } from '../lib/dom.js';
import { byteRate, bytes, count, duration, plural, rounded } from '../lib/format.js';
import { usePoll } from '../lib/poll.js';
import { Charts, TRAFFIC_CHARTS } from '../parts/chart.js';
import { findings } from '../parts/findings.js';
import { icon } from '../parts/icons.js';
import { groupLink, pageLink, topicLink } from '../parts/links.js';
import { card, figures, heading, notice, when } from '../parts/page.js';
import { table } from '../parts/table.js';
import { groupState, lagOf } from './groups.js';
import { MirrorSummary } from './mirrors.js';

/** Longer than the slowest round of a working console. */
const SAMPLE_AGE_MAX = 30_000;

/** @type {Table<TopicRow>} */
const TOPICS = {
  label: 'Busiest topics',
  empty: 'There are no topics yet.',
  keyOf: (topic) => topic.name,
  columns: [
    { title: 'Topic', cell: (topic) => topicLink(topic.name) },
    { title: 'Records/s', kind: 'number', cell: (topic) => rounded(topic.totals.recordsPerSecond) },
    { title: 'Size', kind: 'number', cell: (topic) => bytes(topic.totals.bytes) },
  ],
};

/** @type {Table<GroupRow>} */
const GROUPS = {
  label: 'Largest lags',
  empty: 'There are no consumer groups yet.',
  keyOf: (group) => group.name,
  columns: [
    { title: 'Group', cell: (group) => groupLink(group.name) },
    { title: 'State', cell: groupState },
    { title: 'Lag', kind: 'number', cell: lagOf },
    { title: 'Behind by', kind: 'number', cell: (group) => duration(group.lag.age) },
  ],
};

/**
 * @param {OverviewData} cluster
 * @returns {Child}
 */
function health({ sampleAge, complete, groupsChecked, brokers, brokersUp, offline, findings: found }) {
  if (sampleAge === null) {
    return h('p.empty', { 'aria-busy': 'true' }, 'Waiting for the cluster…');
  }
  if (sampleAge > SAMPLE_AGE_MAX) {
    return notice(`These values are ${duration(sampleAge)} old. The console's log says why it cannot sample the cluster.`, 'critical');
  }
  if (found.shown.length || found.omitted) {
    return findings(found);
  }
  if (!complete && (!groupsChecked || offline || brokersUp < brokers)) {
    const problems = [
      brokersUp < brokers && `${brokers - brokersUp} of ${brokers} brokers do not respond.`,
      offline && `Offline: ${plural(offline, 'partition')} of your topics.`,
      !groupsChecked && 'Consumer groups cannot be checked.',
    ];
    return notice(`${problems.filter(Boolean).join(' ')} The causes need the Describe permission on the cluster.`, offline || !groupsChecked ? 'critical' : 'warning');
  }
  return complete
    ? h('p.all-well', icon('good'), h('strong', 'All is well.'), 'Every broker responds, every replica is in sync, and no group is stuck.')
    : notice('None of your consumer groups is stuck. The problems and the traffic of brokers need the Describe permission on the cluster.');
}

/** @returns {Child} */
function Backup() {
  const backup = usePoll('backup', {}, 5000).data;
  if (backup?.restoringTopics) {
    return notice(`Restoring ${plural(backup.restoringTopics, 'topic')} from a backup. Appends to them are refused until that ends.`);
  }
  return backup && backup.age !== null
    && h('p.muted', backup.hasPoint ? `The newest restore point is ${duration(backup.age)} old.` : 'The backup has no restore point yet.');
}

/** @returns {Child} */
export function Overview() {
  const loaded = usePoll('overview');
  const id = loaded.data?.clusterId;
  return [
    heading({ title: 'Overview', actions: id && h('span.muted', 'Cluster ', h('code', id)) }),
    when(loaded, (cluster) => [
      health(cluster),
      figures(
        ['Brokers up', `${cluster.brokersUp} of ${cluster.brokers}`],
        ['Topics', count(cluster.topics), plural(cluster.groups, 'consumer group')],
        ['Partitions', count(cluster.partitions), cluster.offline + cluster.underReplicated
          ? `${count(cluster.offline)} offline, ${count(cluster.underReplicated)} under-replicated` : 'none offline'],
        ['In', byteRate(cluster.traffic?.bytesIn), cluster.traffic && `${rounded(cluster.traffic.recordsIn)} records/s`],
        ['Out', byteRate(cluster.traffic?.bytesOut)],
        ['Append latency', duration(cluster.traffic?.latencyP99Millis), '99th percentile']),
      cluster.complete && use(Backup, {}),
      use(MirrorSummary, {}),
      use(Charts, { scope: 'cluster', charts: TRAFFIC_CHARTS }),
      h('div.columns',
        card(TOPICS.label, table(TOPICS, cluster.busiestTopics), pageLink('topics', 'All topics')),
        card(GROUPS.label, table(GROUPS, cluster.largestLags), pageLink('groups', 'All groups'))),
    ]),
  ];
}
