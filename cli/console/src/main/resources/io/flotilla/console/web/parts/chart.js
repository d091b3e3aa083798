// Charts of the console's history. Each has a table of its latest values too.

import { h, use } from '../lib/dom.js';
import { byteRate, duration, time, ZONE } from '../lib/format.js';
import { usePoll } from '../lib/poll.js';
import { route, setParams } from '../lib/route.js';
import { dark } from '../lib/theme.js';
import { table } from './table.js';

const { useEffect, useRef, useState } = preactHooks;

const HEIGHT = 160;
const TABLE_ROWS = 10;

/** Samples that are further apart than this, in seconds, are not joined by a line. */
const GAP_SECONDS = { recent: 30, day: 450 };

/** @type {ChartDefinition[]} */
export const TRAFFIC_CHARTS = [
  { title: 'Throughput', format: byteRate, binary: true, series: { bytes_in: 'In', bytes_out: 'Out' } },
  { title: 'Append latency', format: duration, series: { latency_p50: 'p50', latency_p99: 'p99' } },
];

/** @type {(name: string) => string} */
const color = (name) => getComputedStyle(document.documentElement).getPropertyValue(`--${name}`);

/**
 * @param {ChartDefinition} chart
 * @param {number} width
 * @param {(index: number | null) => void} onCursor
 * @returns {import('uplot').Options}
 */
function options({ series, format, binary }, width, onCursor) {
  const axis = { stroke: color('muted'), font: `11px ${color('sans')}`, ticks: { show: false }, grid: { stroke: color('border'), width: 1 } };
  return {
    width,
    height: HEIGHT,
    padding: [10, 24, 0, 0],
    legend: { show: false },
    cursor: { y: false, drag: { x: false } },
    hooks: { setCursor: [(plot) => onCursor(plot.cursor.idx ?? null)] },
    scales: {
      x: { range: (_, min, max) => [Math.min(min, max - 60), max] },
      y: { range: (_, min, max) => [0, 1.1 * max || 1] },
    },
    axes: [
      { ...axis, grid: { show: false }, size: 26, space: 80, values: (_, ticks, index, space, step) => ticks.map((tick) => time(tick * 1000).slice(11, step < 60 ? 19 : 16)) },
      { ...axis, size: 76, space: 32, incrs: binary ? Array.from({ length: 50 }, (_, power) => 2 ** power) : undefined, values: (_, ticks) => ticks.map(format) },
    ],
    series: [{}, ...Object.keys(series).map((_, index) => ({
      stroke: color(`series-${index}`), fill: color(`series-${index}-fill`), width: 1.75, points: { show: false },
    }))],
  };
}

/**
 * @param {ChartDefinition} chart
 * @param {History_} history
 * @param {number} gapSeconds
 * @returns {(number | null)[][]} the time in seconds and the values of each sample, with an empty sample in each gap
 */
function samplesOf(chart, { times, series }, gapSeconds) {
  const metrics = Object.keys(chart.series);
  return times.flatMap((millis, index) => {
    const sample = [millis / 1000, ...metrics.map((metric) => series[metric]?.[index] ?? null)];
    return index && millis - times[index - 1] > 1000 * gapSeconds ? [[millis / 1000 - 1, ...metrics.map(() => null)], sample] : [sample];
  });
}

/**
 * @param {{chart: ChartDefinition, samples: (number | null)[][]}} props
 * @returns {Element_}
 */
function Chart({ chart, samples }) {
  const canvas = useRef(/** @type {HTMLElement | null} */ (null));
  const [plot, setPlot] = useState(/** @type {import('uplot') | null} */ (null));
  const [cursor, setCursor] = useState(/** @type {number | null} */ (null));
  const labels = Object.values(chart.series);
  useEffect(() => {
    const target = /** @type {HTMLElement} */ (canvas.current);
    const created = new uPlot(options(chart, target.clientWidth, setCursor), [[], ...labels.map(() => [])], target);
    const observer = new ResizeObserver(() => created.setSize({ width: target.clientWidth, height: HEIGHT }));
    observer.observe(target);
    setPlot(created);
    return () => {
      observer.disconnect();
      created.destroy();
    };
  }, [dark.use()]);
  useEffect(() => {
    plot?.setData([samples.map(([seconds]) => Number(seconds)), ...labels.map((_, index) => samples.map((sample) => sample[index + 1]))]);
  }, [plot, samples]);
  const shown = samples[cursor ?? samples.length - 1] ?? [];
  return h('section.card.chart',
    h('header', h('h2', chart.title), h('div.legend',
      cursor !== null && h('span.muted', time(1000 * Number(shown[0])).slice(11)),
      labels.map((label, index) => h(`span.series-${index}`, label, h('strong', chart.format(shown[index + 1])))))),
    h('div.canvas', { ref: canvas, role: 'img', 'aria-label': `${chart.title} over time. The table below has the latest values.` }),
    h('details', h('summary', 'Table'), valueTable(chart, samples)));
}

/**
 * @param {ChartDefinition} chart
 * @param {(number | null)[][]} samples
 * @returns {Element_}
 */
function valueTable(chart, samples) {
  /** @type {Column<(number | null)[]>[]} */
  const values = Object.values(chart.series).map((title, index) => ({ title, kind: 'number', cell: (sample) => chart.format(sample[index + 1]) }));
  return table({
    label: `Latest values of ${chart.title}`,
    empty: 'There are no values yet.',
    keyOf: (sample) => String(sample[0]),
    columns: [{ title: `Time (${ZONE})`, cell: (sample) => time(1000 * Number(sample[0])) }, ...values],
  }, samples.slice(-TABLE_ROWS).reverse());
}

/**
 * The charts of one subject. They are left out if the viewer may not see its history.
 * @param {{scope: string, name?: string, charts: ChartDefinition[]}} props
 * @returns {Child}
 */
export function Charts({ scope, name, charts }) {
  const range = route.get().params.range === 'day' ? 'day' : 'recent';
  const { data } = usePoll('history', { scope, name, range });
  /** @type {(value: string, text: string) => Element_} */
  const choice = (value, text) => h('button', { type: 'button', 'aria-pressed': range === value, onClick: () => setParams({ range: value }) }, text);
  if (!data) {
    return h('div.charts.reserved', { 'aria-busy': 'true' });
  }
  return Object.keys(data.series).length > 0 && h('div.history',
    h('div.section-heading', h('h2', 'History'), h('div.segmented', { role: 'group', 'aria-label': 'Period' }, choice('recent', 'Recent'), choice('day', '24 hours'))),
    h('div.charts', charts.map((chart) => use(Chart, { key: chart.title, chart, samples: samplesOf(chart, data, GAP_SECONDS[range]) }))));
}
