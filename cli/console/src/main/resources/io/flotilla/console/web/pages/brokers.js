import { messageOf, post, setup } from '../lib/api.js';
import { h } from '../lib/dom.js';
import { byteRate, bytes, count, duration, UNKNOWN } from '../lib/format.js';
import { revision, usePoll } from '../lib/poll.js';
import { href } from '../lib/route.js';
import { changeButton } from '../parts/change.js';
import { brokerColor, partitionLinks } from '../parts/links.js';
import { badge, card, heading, meter, notice, staleness, when } from '../parts/page.js';
import { table } from '../parts/table.js';

const { useState } = preactHooks;

/**
 * @param {BrokerRow} broker
 * @returns {Element_}
 */
export function brokerState({ status, draining, leaving, numbers }) {
  return h('span.chips', badge(status), draining && badge('draining'), leaving && badge('leaving'), numbers?.disk?.full && badge('disk_full'));
}

/**
 * @param {BrokerRow} broker
 * @returns {Child}
 */
function disk({ numbers }) {
  if (!numbers?.disk) return UNKNOWN;
  const { freeBytes, totalBytes, full } = numbers.disk;
  return h('span.gauge', meter(1 - Number(freeBytes) / Number(totalBytes), full ? 'critical' : 'info'), `${bytes(freeBytes)} free`);
}

/** @type {(broker: BrokerRow) => Element_} */
const nameOf = ({ id }) => h('a.broker-name', { href: href('broker', { id }) }, h(`span.dot.${brokerColor(id)}`), `Broker ${id}`);

/** @type {Table<BrokerRow>} */
const BROKERS = {
  label: 'Brokers',
  empty: 'No broker has responded yet.',
  keyOf: (broker) => String(broker.id),
  columns: [
    { title: 'Broker', cell: (broker) => [nameOf(broker), h('div.note', broker.address, broker.rack && ` in ${broker.rack}`)] },
    { title: 'State', cell: (broker) => [brokerState(broker), broker.numbers?.stale?.age ? h('div.note', `seen ${duration(broker.numbers.stale.age)} ago`) : null] },
    { title: 'Metadata', cell: (broker) => (broker.metadataLeader ? badge('leader') : broker.metadataVoter && badge('voter')) },
    { title: 'Leaders', kind: 'number', cell: (broker) => count(broker.leaders) },
    { title: 'Replicas', kind: 'number', cell: (broker) => count(broker.replicas) },
    { title: 'In', kind: 'number', cell: (broker) => byteRate(broker.numbers?.traffic?.bytesIn) },
    { title: 'Out', kind: 'number', cell: (broker) => byteRate(broker.numbers?.traffic?.bytesOut) },
    { title: 'Disk', cell: disk },
    { title: 'Version', kind: 'word', cell: (broker) => broker.numbers?.version ?? UNKNOWN },
  ],
};

/**
 * @param {BrokerRow} broker
 * @param {(id: number, action: string) => void} inject
 * @returns {Child} the buttons for faults, which only a development cluster has
 */
function faults({ id, fault }, inject) {
  /** @type {(action: string, text: string, style?: string) => Element_} */
  const button = (action, text, style = '') =>
    h(`button.small${style}`, { type: 'button', 'aria-label': `${text}: broker ${id}`, onClick: () => inject(id, action) }, text);
  return fault && !setup.get().readOnly && h('footer', fault === 'running'
    ? h('div.actions', button('kill', 'Kill', '.danger'), button('pause', 'Pause'), button('cut_off', 'Cut off'))
    : h('div.actions', fault !== 'starting' && button('restore', 'Bring back', '.primary'), badge(fault)));
}

/** @returns {Child} */
export function Brokers() {
  const [error, setError] = useState('');
  /** @type {(id: number, action: string) => Promise<void>} */
  const inject = async (id, action) => {
    setError(await post('fault', { id, action }).then(() => '', messageOf));
    revision.set(revision.get() + 1);
  };
  return [
    heading({ title: 'Brokers', actions: changeButton('Rebalance', { title: 'Rebalance the cluster', command: 'cluster rebalance', then: href('operations') }) }),
    error && notice(error, 'critical'),
    when(usePoll('brokers', {}, 1000), ({ brokers, stale }) => [
      staleness(stale),
      card('All brokers', table(BROKERS, brokers)),
      brokers.some((broker) => broker.numbers) && [
        h('div.section-heading', h('h2', 'Who leads what'),
          brokers.some((broker) => broker.fault) && h('span.muted', 'This is a development cluster. Kill a broker and watch its leaders move.')),
        h('div.leaders', brokers.map((broker) => h(`section.card.${brokerColor(broker.id)}`, { key: broker.id, 'data-broker': broker.id },
          h('header', h('h3', nameOf(broker)), h('span.muted', `leads ${count(broker.leaders)}`)),
          h('div.body', partitionLinks(broker.numbers?.leads ?? [], broker.leaders)),
          faults(broker, inject)))),
      ],
    ]),
  ];
}
