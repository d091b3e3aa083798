import { h } from '../lib/dom.js';
import { count, time, ZONE } from '../lib/format.js';
import { usePoll } from '../lib/poll.js';
import { changeButton } from '../parts/change.js';
import { badge, heading, meter, when } from '../parts/page.js';
import { list, listParams } from '../parts/table.js';

/**
 * @param {Operation} operation
 * @returns {Child}
 */
function progress({ state, partitionsAtStart, partitionsRemaining }) {
  const total = Math.max(1, partitionsAtStart, partitionsRemaining);
  return state === 'running' ? h('span.gauge', meter(1 - partitionsRemaining / total), `${count(partitionsRemaining)} remaining`) : count(partitionsAtStart);
}

/** @type {Table<Operation>} */
const OPERATIONS = {
  label: 'Operations',
  empty: 'Nothing is moving. Moves, rebalances and decommissions appear here.',
  keyOf: (operation) => operation.id,
  columns: [
    { title: 'Job', cell: ({ job, message, id }) => [job.charAt(0).toUpperCase() + job.slice(1), h('div.note', message || h('code', id))] },
    { title: 'State', cell: (operation) => badge(operation.state) },
    { title: 'Partitions', cell: progress },
    { title: `Started (${ZONE})`, kind: 'word', cell: (operation) => time(operation.startedAt) },
    { title: `Ended (${ZONE})`, kind: 'word', cell: (operation) => time(operation.endedAt) },
    {
      title: 'Actions',
      kind: 'actions',
      cell: ({ id, state }) => state === 'running' && changeButton('Cancel', { title: 'Cancel operation', command: 'operation cancel', names: [id] }, '.small.danger'),
    },
  ],
};

/** @returns {Child} */
export function Operations() {
  return [heading({ title: 'Operations' }), when(usePoll('operations', listParams()), (operations) => list(OPERATIONS, operations))];
}
