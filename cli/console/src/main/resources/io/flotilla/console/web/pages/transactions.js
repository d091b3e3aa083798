import { h } from '../lib/dom.js';
import { count, duration, plural } from '../lib/format.js';
import { usePoll } from '../lib/poll.js';
import { changeButton } from '../parts/change.js';
import { groupLink, pageLink, partitionLink, partitionLinks, transactionLink } from '../parts/links.js';
import { badge, card, figures, heading, notice, when } from '../parts/page.js';
import { list, listParams, table } from '../parts/table.js';

const PARTITIONS_NAMED_MAX = 500;

/** @type {(transaction: TransactionData, style: string) => Child} */
const abort = ({ id, state }, style) =>
  state === 'ongoing' && changeButton('Abort', { title: 'Abort transaction', command: 'transaction abort', names: [id] }, style);

/** @type {Table<TransactionData>} */
const OPEN = {
  label: 'Open transactions',
  empty: 'No transaction is open.',
  keyOf: (transaction) => transaction.id,
  columns: [
    { title: 'Transactional id', sort: 'id', cell: (transaction) => transactionLink(transaction.id) },
    { title: 'State', cell: (transaction) => badge(transaction.state) },
    { title: 'Producer', kind: 'number', cell: (transaction) => transaction.producerId },
    { title: 'Partitions', kind: 'number', cell: (transaction) => count(transaction.partitionCount) },
    { title: 'Open for', kind: 'number', sort: 'age', cell: (transaction) => duration(transaction.openFor) },
    { title: 'Timeout', kind: 'number', cell: (transaction) => duration(transaction.timeout) },
    { title: 'Actions', kind: 'actions', cell: (transaction) => abort(transaction, '.small.danger') },
  ],
};

/** @type {Table<HangingTransaction>} */
const HANGING = {
  label: 'Hanging transactions',
  empty: '',
  keyOf: ({ partition }) => `${partition.topic} ${partition.partition}`,
  columns: [
    { title: 'Partition', cell: (open) => partitionLink(open.partition) },
    { title: 'Producer', kind: 'number', cell: (open) => open.producerId },
    { title: 'First offset', kind: 'number', cell: (open) => count(open.firstOffset) },
    { title: 'Open for', kind: 'number', cell: (open) => duration(open.openFor) },
    {
      title: 'Actions',
      kind: 'actions',
      cell: ({ partition }) => changeButton('Abort', {
        title: 'Abort transaction', command: 'transaction abort', options: { '--topic': partition.topic, '--partition': String(partition.partition) },
      }, '.small.danger'),
    },
  ],
};

/** @returns {Child} */
export function Transactions() {
  return [
    heading({ title: 'Transactions' }),
    when(usePoll('transactions', listParams()), ({ open, omitted, hanging }) => [
      hanging.length > 0 && card(HANGING.label, table(HANGING, hanging), h('span.muted', 'The coordinator will never end these')),
      omitted > 0 && notice(`The coordinator has left out ${plural(omitted, 'transaction')}.`, 'warning'),
      list(OPEN, open),
      h('p.note', 'Readers of committed records wait at the first offset of the oldest open transaction in each partition.'),
    ]),
  ];
}

/**
 * @param {PageProps} props
 * @returns {Child}
 */
export function Transaction({ params: { id } }) {
  const loaded = usePoll('transaction', { id });
  return [
    heading({
      title: id,
      parent: pageLink('transactions', 'Transactions'),
      badge: loaded.data && badge(loaded.data.state),
      actions: loaded.data && abort(loaded.data, '.danger'),
    }),
    when(loaded, ({ openFor, timeout, producerId, producerEpoch, partitions, partitionCount, groups }) => [
      figures(['Open for', duration(openFor)], ['Timeout', duration(timeout)], ['Producer', producerId, `epoch ${producerEpoch}`], ['Partitions', count(partitionCount)]),
      partitionCount > 0 && card('Partitions', h('div.body', partitionLinks(partitions.slice(0, PARTITIONS_NAMED_MAX), partitionCount))),
      groups.length > 0 && card('Offsets of groups', h('div.body.chips', groups.map((group) => h('span.chip', groupLink(group))))),
    ]),
  ];
}
