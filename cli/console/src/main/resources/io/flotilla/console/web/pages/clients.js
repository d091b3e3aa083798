import { h } from '../lib/dom.js';
import { bytes, UNKNOWN } from '../lib/format.js';
import { usePoll } from '../lib/poll.js';
import { brokerLink } from '../parts/links.js';
import { badge, heading, notice, when } from '../parts/page.js';
import { list, listParams } from '../parts/table.js';

/** @type {Record<string, string>} */
const PROTOCOLS = { kafka: 'Kafka', grpc: 'gRPC', http: 'HTTP' };

/** @type {(client: Client) => string} */
const addressOf = ({ host, port }) => (host.includes(':') ? `[${host}]` : host) + (port ? `:${port}` : '');

/** @type {Table<{brokerId: number, client: Client}>} */
const CONNECTIONS = {
  label: 'Connections',
  empty: 'No client is connected.',
  keyOf: ({ brokerId, client }) => `${brokerId} ${client.protocol} ${addressOf(client)}`,
  columns: [
    { title: 'User', cell: ({ client }) => (client.user === null ? h('span.absent-value', 'anonymous') : h('span.name', client.user)) },
    { title: 'Client id', cell: ({ client }) => h('span.name', client.clientId || UNKNOWN) },
    { title: 'Software', cell: ({ client }) => h('span.software', client.software || UNKNOWN) },
    { title: 'Address', kind: 'word', cell: ({ client }) => addressOf(client) },
    { title: 'Broker', sort: 'broker', cell: ({ brokerId }) => brokerLink(brokerId) },
    {
      title: 'Protocol',
      kind: 'word',
      cell: ({ client }) => [
        `${PROTOCOLS[client.protocol] ?? client.protocol} `,
        client.tls ? badge('TLS', 'good') : badge('no TLS'),
        client.refusals.map((why) => h('div.note', `Would be refused: ${why}`)),
      ],
    },
    { title: 'Bytes in', kind: 'number', sort: 'received', cell: ({ client }) => bytes(client.receivedBytes) },
    { title: 'Bytes out', kind: 'number', sort: 'sent', cell: ({ client }) => bytes(client.sentBytes) },
  ],
};

/** @returns {Child} */
export function Clients() {
  return [
    heading({ title: 'Clients' }),
    when(usePoll('clients', listParams()), ({ clients, gaps }) => [gaps.map((gap) => notice(gap, 'warning')), list(CONNECTIONS, clients)]),
  ];
}
