// The building blocks of a page.

import { h } from '../lib/dom.js';
import { duration, words } from '../lib/format.js';
import { href, route } from '../lib/route.js';

/**
 * @param {{title: string, parent?: Child, badge?: Child, actions?: Child}} page
 * @returns {Element_}
 */
export function heading({ title, parent, badge, actions }) {
  return h('header.page-heading',
    h('div', parent && h('div.breadcrumb', parent), h('div.title', h('h1', title), badge)),
    h('div.actions', actions));
}

/**
 * @param {string} title
 * @param {Child} content
 * @param {Child} [actions]
 * @returns {Element_}
 */
export function card(title, content, actions) {
  return h('section.card', h('header', h('h2', title), h('div.actions', actions)), content);
}

/**
 * @param {...[label: string, value: Child, note?: Child]} figures
 * @returns {Element_}
 */
export function figures(...figures) {
  return h('dl.figures', figures.map(([label, value, note]) => h('div', h('dt', label), h('dd.value', value), note && h('dd.note', note))));
}

/** @type {Record<string, string>} */
const TONES = {
  healthy: 'good', up: 'good', stable: 'good', done: 'good', allow: 'good', allowed: 'good', caught_up: 'good',
  leader: 'info', running: 'info', ongoing: 'info', moving: 'info', starting: 'info',
  under_replicated: 'warning', warning: 'warning', candidate: 'warning', reconciling: 'warning', behind: 'warning', paused: 'warning',
  preparing_rebalance: 'warning', completing_rebalance: 'warning', draining: 'warning', leaving: 'warning',
  offline: 'critical', critical: 'critical', down: 'critical', isolated: 'critical', alarm: 'critical', failed: 'critical', deny: 'critical',
  denied: 'critical', killed: 'critical', cut_off: 'critical', disk_full: 'critical', no_response: 'critical',
};

/**
 * Shows a state in words and in color.
 * @param {string} state
 * @param {string} [tone]
 * @returns {Element_}
 */
export function badge(state, tone = TONES[state] ?? 'neutral') {
  return h(`span.badge.${tone}`, words(state));
}

/**
 * @param {string} text
 * @param {string} [tone]
 * @returns {Element_}
 */
export function notice(text, tone = 'neutral') {
  return h(`p.notice.${tone}`, { role: tone === 'critical' ? 'alert' : undefined }, text.charAt(0).toUpperCase() + text.slice(1));
}

/**
 * @param {Staleness | null | undefined} stale
 * @returns {Child}
 */
export function staleness(stale) {
  return stale && notice(`${stale.age === null ? 'There are no values yet' : `These values are ${duration(stale.age)} old`}: ${stale.reason}`, 'warning');
}

/**
 * Shows data once it has arrived, and why its last request has failed.
 * @template T
 * @param {Loaded<T>} loaded
 * @param {(data: T) => Child} show
 * @returns {Child}
 */
export function when({ data, error }, show) {
  return [
    error && notice(error, 'critical'),
    data === undefined ? !error && h('p.empty', { 'aria-busy': 'true' }, 'Loading…') : show(data),
  ];
}

/**
 * Shows one of several views, each with its own URL.
 * @param {Parameters_} identity the parameters that all of them keep
 * @param {Record<string, () => Child>} views by name; the first is the default
 * @returns {Child}
 */
export function tabs(identity, views) {
  const { page, params } = route.get();
  const names = Object.keys(views);
  const active = names.includes(params.tab) ? params.tab : names[0];
  return [
    h('nav.tabs', { 'aria-label': 'Views' }, names.map((tab) =>
      h('a', { href: href(page, { ...identity, tab }), 'aria-current': tab === active ? 'page' : undefined },
        tab === 'acls' ? 'ACLs' : words(tab)))),
    h('div.stack', { key: active }, views[active]()),
  ];
}

/**
 * @param {number} share from 0 to 1
 * @param {string} [tone]
 * @returns {Element_} a bar that repeats a number beside it
 */
export function meter(share, tone = 'info') {
  return h(`span.meter.${tone}`, { 'aria-hidden': 'true' }, h('span', { style: { width: `${Math.min(100, 100 * share)}%` } }));
}
