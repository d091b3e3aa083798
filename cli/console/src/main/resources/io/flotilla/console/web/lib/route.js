// The view is in the URL's fragment, as in #/topic?name=orders. Names are only ever query parameters.

import { store } from './store.js';

/** @returns {Route} */
function current() {
  const [page, ...query] = location.hash.replace(/^#\/?/, '').split('?');
  return { page, params: Object.fromEntries(new URLSearchParams(query.join('?'))) };
}

export const route = store(current());

addEventListener('hashchange', () => route.set(current()));

/**
 * @param {Parameters_} params those without a value are left out
 * @returns {string}
 */
export function queryOf(params) {
  const given = Object.entries(params).filter(([, value]) => value !== undefined && value !== null && value !== '');
  return given.length ? `?${new URLSearchParams(given.map(([name, value]) => [name, String(value)]))}` : '';
}

/**
 * @param {string} page
 * @param {Parameters_} [params]
 * @returns {string}
 */
export function href(page, params = {}) {
  return `#/${page}${queryOf(params)}`;
}

/**
 * Changes some parameters of the view, without a new entry in the browser's history.
 * @param {Parameters_} changes
 * @returns {void}
 */
export function setParams(changes) {
  history.replaceState(null, '', href(route.get().page, { ...route.get().params, ...changes }));
  route.set(current());
}
