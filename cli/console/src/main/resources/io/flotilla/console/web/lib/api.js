// Calls the console's API.

import { queryOf } from './route.js';
import { store } from './store.js';

const TOKEN = 'flotilla.token';

/** Whether the server has asked for a login. */
export const loggedOut = store(false);

/** What the server says about itself. It is set before the first page is shown. */
export const setup = store(/** @type {Setup} */ ({ login: 'none', readOnly: true }));

/**
 * @param {string} path
 * @param {object} [body] makes it a POST
 * @returns {Promise<Response>} rejected with the server's message unless the call has succeeded
 */
async function call(path, body) {
  const token = localStorage.getItem(TOKEN);
  const response = await fetch(`api/${path}`, {
    method: body ? 'POST' : 'GET',
    body: body && JSON.stringify(body),
    headers: {
      'X-Flotilla-Console': '1',
      ...(body && { 'Content-Type': 'application/json' }),
      ...(token && { Authorization: `Bearer ${token}` }),
    },
  }).catch(() => {
    throw new Error('the console does not respond; check that `flotilla console` is running');
  });
  if (response.status === 401) {
    loggedOut.set(true);
  }
  if (!response.ok) {
    const failure = await response.json().catch(() => ({ error: `the server responded with status ${response.status}` }));
    throw new Error(failure.error);
  }
  return response;
}

/**
 * @template {keyof Queries} N
 * @param {N} name
 * @param {Parameters_} [params]
 * @returns {Promise<Queries[N]>}
 */
export async function get(name, params = {}) {
  return (await call(name + queryOf(params))).json();
}

/**
 * @template {keyof Commands} N
 * @param {N} name
 * @param {object} body
 * @returns {Promise<Commands[N]>}
 */
export async function post(name, body) {
  return (await call(name, body)).json();
}

/**
 * @param {Parameters_} params
 * @returns {Promise<Blob>}
 */
export async function download(params) {
  return (await call(`download${queryOf(params)}`)).blob();
}

/** The most records that the server exports at a time. */
const EXPORT_RECORDS = 100;

/**
 * @param {string} topic
 * @param {RecordRow[]} rows
 * @returns {Promise<Blob>} the records as JSON lines
 */
export async function exportRecords(topic, rows) {
  const parts = [];
  for (let from = 0; from < rows.length; from += EXPORT_RECORDS) {
    const records = rows.slice(from, from + EXPORT_RECORDS).map(({ partition, startOffset }) => ({ partition, offset: startOffset }));
    parts.push(await (await call('export', { topic, records })).blob());
  }
  return new Blob(parts);
}

/**
 * @param {Record<string, string>} credentials
 * @returns {Promise<void>}
 */
export async function logIn(credentials) {
  localStorage.setItem(TOKEN, (await post('login', credentials)).token);
  loggedOut.set(false);
}

/** @returns {Promise<void>} */
export async function logOut() {
  try {
    await post('logout', {});
  } finally {
    localStorage.removeItem(TOKEN);
    loggedOut.set(true);
  }
}

/**
 * @param {unknown} failure
 * @returns {string}
 */
export function messageOf(failure) {
  return failure instanceof Error ? failure.message : String(failure);
}
