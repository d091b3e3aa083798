// What `flotilla doctor` would report, with links to what it concerns.

import { h } from '../lib/dom.js';
import { plural } from '../lib/format.js';
import { href } from '../lib/route.js';
import { commandLine } from './command.js';
import { icon } from './icons.js';
import { groupLink, partitionLink, recordLink, transactionLink } from './links.js';
import { badge, notice } from './page.js';

/**
 * @param {Subject} subject
 * @returns {Child[]}
 */
function linksOf({ brokerId, partition, offset, group, transactionalId }) {
  return [
    partition && offset !== null && recordLink(partition, offset, 'Open the record'),
    group !== null && groupLink(group),
    transactionalId !== null && transactionLink(transactionalId),
    partition && partitionLink(partition),
    brokerId !== null && h('a', { href: href('broker', { id: brokerId }) }, `Broker ${brokerId}`),
  ];
}

/**
 * @param {Findings} findings
 * @returns {Child}
 */
export function findings({ shown, omitted }) {
  return [
    shown.map(({ severity, finding }) =>
      h(`article.finding.${severity}`, { key: JSON.stringify([finding.cause, finding.subject]), 'data-cause': finding.cause },
        icon(severity),
        h('div',
          h('div.title', h('h2', finding.summary), badge(severity)),
          h('ul', finding.evidence.map((line) => h('li', line))),
          h('p', finding.remedy),
          commandLine(finding.command),
          h('p.links', linksOf(finding.subject))))),
    omitted > 0 && notice(`\`flotilla doctor\` lists ${plural(omitted, 'more finding')}.`, 'warning'),
  ];
}
