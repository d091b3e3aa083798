// Tables, and lists that the server filters, sorts and pages. The state of a list is in the URL.

import { h } from '../lib/dom.js';
import { count } from '../lib/format.js';
import { route, setParams } from '../lib/route.js';

/** @returns {Parameters_} the parameters of the list in the current view */
export function listParams() {
  const { filter, sort, page } = route.get().params;
  return { filter, sort, page };
}

/**
 * @template T
 * @param {Column<T>} column
 * @returns {Element_}
 */
function header({ title, sort, kind }) {
  const chosen = route.get().params.sort;
  const order = sort && { [sort]: 'ascending', [`-${sort}`]: 'descending' }[chosen];
  const descending = order ? order === 'ascending' : kind === 'number';
  const onClick = () => setParams({ sort: descending ? `-${sort}` : sort, page: null });
  return h(`th.${kind ?? 'text'}`, { scope: 'col', 'aria-sort': order },
    sort ? h('button.sort', { type: 'button', onClick }, title) : h(kind === 'actions' ? 'span.hidden' : 'span', title));
}

/**
 * @template T
 * @param {Table<T>} table
 * @param {T[]} rows
 * @returns {Element_}
 */
export function table({ label, columns, keyOf, empty, detail }, rows) {
  if (!rows.length) {
    return h('p.empty', empty);
  }
  /** @type {(row: T) => Child[]} */
  const lines = (row) => {
    const expanded = detail?.(row);
    return [
      h('tr', { key: keyOf(row) }, columns.map(({ cell, kind }) => h(`td.${kind ?? 'text'}`, cell(row)))),
      expanded && h('tr.detail', { key: `detail ${keyOf(row)}` }, h('td', { colSpan: columns.length }, expanded)),
    ];
  };
  return h('div.scroller', { tabIndex: 0, role: 'region', 'aria-label': label },
    h('table', h('thead', h('tr', columns.map(header))), h('tbody', rows.flatMap(lines))));
}

/**
 * @template T
 * @param {Table<T>} definition
 * @param {Listing<T>} listing
 * @param {Child} [actions]
 * @returns {Element_}
 */
export function list(definition, { rows, total, page, pageCount }, actions) {
  const { filter = '' } = route.get().params;
  /** @type {(event: InputEvent) => void} */
  const onInput = (event) => setParams({ filter: /** @type {HTMLInputElement} */ (event.target).value, page: null });
  /** @type {(text: string, target: number) => Element_} */
  const turn = (text, target) =>
    h('button.small', { type: 'button', disabled: target < 0 || target >= pageCount, onClick: () => setParams({ page: target }) }, text);
  return h('section.card',
    h('header',
      h('h2', definition.label, h('span.count', count(total))),
      h('div.actions', h('input', { type: 'search', placeholder: 'Filter', 'aria-label': `Filter ${definition.label}`, value: filter, onInput }), actions)),
    table(filter ? { ...definition, empty: 'Nothing matches the filter.' } : definition, rows),
    pageCount > 1 && h('footer', h('span.muted', `Page ${page + 1} of ${count(pageCount)}`), h('div.actions', turn('Previous', page - 1), turn('Next', page + 1))));
}
