import { h, use } from '../lib/dom.js';
import { bytes, count, time, UNKNOWN } from '../lib/format.js';
import { usePoll } from '../lib/poll.js';
import { href } from '../lib/route.js';
import { changeButton } from '../parts/change.js';
import { Charts, TRAFFIC_CHARTS } from '../parts/chart.js';
import { findings } from '../parts/findings.js';
import { pageLink, partitionLink } from '../parts/links.js';
import { badge, card, figures, heading, staleness, tabs, when } from '../parts/page.js';
import { list, listParams, table } from '../parts/table.js';
import { brokerState } from './brokers.js';

/** @type {Table<ReplicaRow>} */
const REPLICAS = {
  label: 'Replicas',
  empty: 'This broker has no replicas.',
  keyOf: ({ partition }) => `${partition.topic} ${partition.partition}`,
  columns: [
    { title: 'Partition', cell: (replica) => partitionLink(replica.partition) },
    { title: 'Role', sort: 'role', cell: (replica) => badge(replica.role) },
    { title: 'Term', kind: 'number', cell: (replica) => count(replica.term) },
    { title: 'High watermark', kind: 'number', cell: (replica) => count(replica.highWatermark) },
    { title: 'Size', kind: 'number', sort: 'bytes', cell: (replica) => bytes(replica.bytes) },
  ],
};

/** @type {Table<Listener>} */
const LISTENERS = {
  label: 'Listeners',
  empty: 'This broker has not reported its listeners.',
  keyOf: (listener) => listener.name,
  columns: [
    { title: 'Name', cell: (listener) => h('span.name', listener.name) },
    { title: 'Protocol', cell: (listener) => listener.protocol },
    { title: 'Bound to', cell: (listener) => listener.bound },
    { title: 'Advertised as', cell: (listener) => listener.advertised || UNKNOWN },
  ],
};

/** @type {Table<Setting>} */
const SETTINGS = {
  label: 'Settings at startup',
  empty: 'This broker has not reported its settings.',
  keyOf: (setting) => setting.name,
  columns: [
    { title: 'Setting', cell: (setting) => h('span.name', setting.name) },
    { title: 'Value', cell: (setting) => h('span.name', setting.value) },
    { title: 'Source', cell: (setting) => badge(setting.isDefault ? 'default' : 'set') },
  ],
};

/**
 * @param {{id: string}} props
 * @returns {Child}
 */
function Settings({ id }) {
  return when(usePoll('broker-settings', { id, ...listParams() }, 0), (settings) => list(SETTINGS, settings));
}

/**
 * @param {PageProps} props
 * @returns {Child}
 */
export function Broker({ params: { id } }) {
  const loaded = usePoll('broker', { id, ...listParams() });
  const row = loaded.data?.broker;
  const verb = row?.draining ? 'Undrain' : 'Drain';
  return [
    heading({
      title: `Broker ${id}`,
      parent: pageLink('brokers', 'Brokers'),
      badge: row && brokerState(row),
      actions: row && [
        changeButton(verb, { title: `${verb} broker`, command: `broker ${verb.toLowerCase()}`, names: [id] }),
        changeButton('Decommission', { title: 'Decommission broker', command: 'broker decommission', names: [id], then: href('operations') }, '.danger'),
      ],
    }),
    when(loaded, ({ broker, findings: found, problems, certificateExpiresAt, listeners, replicas }) => [
      staleness(broker.numbers?.stale),
      findings(found),
      figures(
        ['Address', h('span.compact', broker.address), broker.rack && `rack ${broker.rack}`],
        ['Leaders', count(broker.leaders), `of ${count(broker.replicas)} replicas`],
        ['Free disk space', bytes(broker.numbers?.disk?.freeBytes), broker.numbers?.disk && `of ${bytes(broker.numbers.disk.totalBytes)}`],
        ['Version', h('span.compact', broker.numbers?.version ?? 'unknown'), certificateExpiresAt && `certificate until ${time(certificateExpiresAt).slice(0, 10)}`]),
      problems.length > 0 && card('Why it is not ready', h('ul.body', problems.map((problem) => h('li', problem)))),
      use(Charts, { scope: 'broker', name: id, charts: TRAFFIC_CHARTS }),
      broker.numbers && tabs({ id }, {
        replicas: () => list(REPLICAS, replicas),
        listeners: () => card(LISTENERS.label, table(LISTENERS, listeners)),
        settings: () => use(Settings, { id }),
      }),
    ]),
  ];
}
