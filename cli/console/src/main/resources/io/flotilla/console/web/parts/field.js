// The fields of forms. They keep their own values, so that a refresh of the page does not disturb typing.

import { h } from '../lib/dom.js';

/**
 * @param {Field} field
 * @returns {Element_}
 */
export function field({ name, label, type = 'text', value = '', placeholder, hint, required, choices, autocomplete = 'off' }) {
  const common = { name, placeholder, required, autocomplete, spellcheck: false };
  let control = h('input', { ...common, type, defaultValue: value });
  if (choices) {
    control = h('select', { name }, Object.entries(choices).map(([choice, text]) => h('option', { value: choice, defaultSelected: choice === value }, text)));
  } else if (type === 'lines' || type === 'textarea') {
    control = h('textarea', { ...common, rows: type === 'lines' ? 2 : 6, defaultValue: value });
  } else if (type === 'checkbox') {
    return h('label.check', { key: name }, h('input', { name, type, defaultChecked: Boolean(value) }), h('span', label));
  }
  return h(`label.field.field-${name.replace(/\W/g, '')}`, { key: name }, h('span', label), control, hint && h('small', hint));
}
