// A command that the user can copy.

import { h } from '../lib/dom.js';

/**
 * @param {string} command
 * @returns {Element_}
 */
export function commandLine(command) {
  // Browsers have no clipboard for pages that come over plain HTTP from another machine.
  const copy = navigator.clipboard && h('button.small', { type: 'button', onClick: () => navigator.clipboard.writeText(command) }, 'Copy');
  return h('div.command', h('code', command), copy);
}
