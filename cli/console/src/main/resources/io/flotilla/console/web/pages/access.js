import { h, use } from '../lib/dom.js';
import { byteRate, count, UNKNOWN } from '../lib/format.js';
import { asNumber } from '../lib/input.js';
import { usePoll } from '../lib/poll.js';
import { changeButton } from '../parts/change.js';
import { badge, heading, notice, tabs, when } from '../parts/page.js';
import { list, listParams } from '../parts/table.js';
import { AclCheck, Acls } from './acls.js';

/** @type {Change} */
const CREATE_USER = {
  title: 'Create user',
  command: 'user create',
  fields: [{ name: 'name', label: 'Name', required: true }, { name: '--admin', label: 'Grant all permissions', type: 'checkbox' }],
};

/** @type {Table<User>} */
const USERS = {
  label: 'Users',
  empty: 'No user has a password.',
  keyOf: (user) => user.name,
  columns: [
    { title: 'Name', cell: (user) => h('span.name', user.name) },
    { title: 'Mechanisms', cell: (user) => h('span.chips', user.mechanisms.map((mechanism) => badge(mechanism))) },
    {
      title: 'Actions',
      kind: 'actions',
      cell: ({ name }) => [
        changeButton('Reset password', { title: 'Reset password', command: 'user create', names: [name], options: { '--replace': '' } }, '.small'),
        changeButton('Delete', { title: 'Delete user', command: 'user delete', names: [name] }, '.small.danger'),
      ],
    },
  ],
};

/** @type {(limits: Quota['limits']) => Field[]} */
const limitFields = (limits) => [
  { name: '--produce-rate', label: 'Bytes produced per second', convert: asNumber, value: limits.producer_byte_rate, placeholder: '10MiB' },
  { name: '--consume-rate', label: 'Bytes consumed per second', convert: asNumber, value: limits.consumer_byte_rate, placeholder: '50MiB' },
  { name: '--connections', label: 'Connections', convert: asNumber, value: limits.connections_max },
];

/** @type {Change} */
const SET_QUOTA = {
  title: 'Set quota',
  command: 'quota set',
  fields: [
    { name: '--for-user', label: 'User' },
    { name: '--for-default-user', label: 'Or each user without a quota', type: 'checkbox' },
    { name: '--for-client-id', label: 'Client id' },
    { name: '--for-default-client-id', label: 'Or each client id without a quota', type: 'checkbox' },
    ...limitFields({}),
  ],
};

/**
 * @param {Quota} quota
 * @returns {Child}
 */
function quotaActions({ subject, limits }) {
  /** @type {(kind: string, name: string | null) => Record<string, string>} */
  const option = (kind, name) => (name === null ? {} : { [name ? `--for-${kind}` : `--for-default-${kind}`]: name });
  const options = { ...option('user', subject.user), ...option('client-id', subject.clientId) };
  const fields = limitFields(limits);
  /** @type {Change['complete']} */
  const complete = (values) => {
    const cleared = fields.filter(({ name, value }) => value && !values[name]).map(({ name }) => name.slice(2));
    return cleared.length ? { options: { '--unset': cleared.join(',') } } : {};
  };
  return [
    changeButton('Edit', { title: 'Set quota', command: 'quota set', options, fields, complete }, '.small'),
    changeButton('Delete', { title: 'Delete quota', command: 'quota delete', options }, '.small.danger'),
  ];
}

/** @type {(name: string | null) => Child} */
const subjectName = (name) => (name === '' ? badge('default') : h('span.name', name ?? UNKNOWN));

/** @type {Table<Quota>} */
const QUOTAS = {
  label: 'Quotas',
  empty: 'There are no quotas.',
  keyOf: (quota) => JSON.stringify(quota.subject),
  columns: [
    { title: 'User', cell: ({ subject }) => subjectName(subject.user) },
    { title: 'Client id', cell: ({ subject }) => subjectName(subject.clientId) },
    { title: 'Produce', kind: 'number', cell: ({ limits }) => byteRate(limits.producer_byte_rate) },
    { title: 'Consume', kind: 'number', cell: ({ limits }) => byteRate(limits.consumer_byte_rate) },
    { title: 'Connections', kind: 'number', cell: ({ limits }) => count(limits.connections_max) },
    { title: 'Actions', kind: 'actions', cell: quotaActions },
  ],
};

/** @returns {Child} */
function Users() {
  return when(usePoll('users', listParams()), (users) => list(USERS, users, changeButton('Create user', CREATE_USER, '.primary')));
}

/** @returns {Child} */
function Quotas() {
  return when(usePoll('quotas', listParams()), (quotas) => list(QUOTAS, quotas, changeButton('Set quota', SET_QUOTA, '.primary')));
}

/**
 * @param {PageProps} props
 * @returns {Child}
 */
export function Access({ params }) {
  return [
    heading({ title: 'Access' }),
    when(usePoll('access', {}, 0), ({ secured }) => (secured
      ? tabs({}, { users: () => use(Users, {}), acls: () => use(Acls, {}), quotas: () => use(Quotas, {}), check: () => use(AclCheck, { params }) })
      : notice('This cluster runs with security=off, so it has no users, ACLs or quotas. The manual’s page “Securing a cluster” has the steps to turn security on.'))),
  ];
}
