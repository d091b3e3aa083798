// Links between the pages.

import { h } from '../lib/dom.js';
import { href } from '../lib/route.js';

const BROKER_COLORS = 6;

/** @type {(page: string, text: string) => Element_} */
export const pageLink = (page, text) => h('a', { href: href(page) }, text);

/** @type {(name: string) => Element_} */
export const topicLink = (name) => h('a.name', { href: href('topic', { name }) }, name);

/** @type {(name: string) => Element_} */
export const groupLink = (name) => h('a.name', { href: href('group', { name }) }, name);

/** @type {(id: string) => Element_} */
export const transactionLink = (id) => h('a.name', { href: href('transaction', { id }) }, id);

/** @type {(partition: TopicPartition) => Element_} */
export const partitionLink = ({ topic, partition }) => h('a.name', { href: href('partition', { topic, partition }) }, `${topic}-${partition}`);

/** @type {(partition: TopicPartition, offset: string, text: string) => Element_} */
export const recordLink = ({ topic, partition }, offset, text) => h('a', { href: href('record', { topic, partition, offset }) }, text);

/** @type {(id: number) => string} */
export const brokerColor = (id) => `broker-${id % BROKER_COLORS}`;

/**
 * @param {number} id
 * @param {boolean} [outOfSync]
 * @returns {Element_}
 */
export function brokerLink(id, outOfSync = false) {
  const label = `Broker ${id}${outOfSync ? ', not in sync' : ''}`;
  return h(`a.broker.${outOfSync ? 'absent' : brokerColor(id)}`, { href: href('broker', { id }), 'aria-label': label, title: label }, id);
}

/**
 * @param {TopicPartition[]} partitions the first ones
 * @param {number} total
 * @returns {Element_}
 */
export function partitionLinks(partitions, total) {
  return h('span.chips',
    partitions.map((partition) => h('span.chip', { key: `${partition.topic} ${partition.partition}` }, partitionLink(partition))),
    total > partitions.length && h('span.muted', `and ${total - partitions.length} more`));
}
