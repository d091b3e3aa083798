// This script has uPlot draw each figure of a report from the data that Chart.java has put into it.
"use strict";

const LEFT = 74, RIGHT = 20, TOP = 8, BOTTOM = 24; // pixels around a plot
const SECOND_STEPS = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 21600, 86400, 604800];
const BYTE_STEPS = Array.from({length: 50}, (_, power) => 2 ** power);

const color = name => () => getComputedStyle(document.documentElement).getPropertyValue("--" + name);
const pad = number => String(Math.floor(number) % 60).padStart(2, "0");
const clock = s => (s < 3600 ? Math.floor(s / 60) : Math.floor(s / 3600) + ":" + pad(s / 60)) + ":" + pad(s);
const scaled = (base, names) => value => {
  const power = Math.max(0, names.filter((_, i) => value >= base ** i).length - 1);
  return Number((value / base ** power).toPrecision(4)) + names[power];
};
const FORMATS = {
  COUNT: scaled(1000, ["", "k", "M", "G"]),
  MICROS: scaled(1000, [" \u00B5s", " ms", " s"]),
  BYTES: scaled(1024, [" B", " KiB", " MiB", " GiB"]),
};

// A value between two gaps is on no line, so it gets a dot.
const isGap = (values, i) => i < 0 || i >= values.length || values[i] === null;
const alone = (chart, series) =>
  chart.data[series].flatMap((value, i, all) => (value != null && isGap(all, i - 1) && isGap(all, i + 1) ? [i] : []));

function seriesOf(curve, format) {
  const stroke = color(curve.color), dots = curve.pen === "DOTS";
  return {
    label: curve.label,
    stroke,
    width: curve.pen === "LINE" ? 1.5 : 1,
    value: (_, value) => (value == null ? "" : format(value)),
    points: {show: true, size: dots ? 5 : 3, fill: stroke, filter: dots ? null : alone},
    ...(dots && {paths: () => null}),
  };
}

function draw(figure) {
  const {lastSecond, height, unit, curves} = JSON.parse(figure.dataset.plot);
  const marks = figure.firstElementChild, format = FORMATS[unit], log = unit === "MICROS", any = curves.length > 0;
  const size = () => ({width: figure.clientWidth, height: (height || marks.offsetHeight) + TOP + BOTTOM});
  const axis = {stroke: color("soft"), font: "11px system-ui", grid: {stroke: color("line"), width: 1}, ticks: {show: false}};
  const tables = curves.map(({seconds, values}) =>
    [seconds ?? values.map((_, second) => second + 0.5), values.map(value => (value < 0 ? null : value))]);
  const chart = new uPlot({
    ...size(),
    padding: [TOP, RIGHT, 0, any ? 0 : LEFT],
    legend: {show: any, markers: {fill: (_, series) => color(curves[series - 1].color)()}},
    cursor: {y: false, drag: {x: false}, hover: {skip: [undefined]}, sync: {key: "run"}},
    scales: {
      x: {time: false, range: [0, lastSecond]},
      y: log
        ? {distr: 3, range: (_, min, max) => uPlot.rangeLog(Math.min(min ?? 100, 100), Math.max(max, 1e6), 10, true)}
        : {range: (_, min, max) => uPlot.rangeNum(0, Math.max(max, 1), 0.1, true)},
    },
    axes: [
      {...axis, size: BOTTOM, space: 70, incrs: SECOND_STEPS, values: (_, ticks) => ticks.map(clock)},
      {
        ...axis,
        show: any,
        size: LEFT,
        space: 20,
        values: (_, ticks) => ticks.map(tick => (tick == null ? "" : format(tick))),
        ...(unit === "BYTES" && {incrs: BYTE_STEPS}),
        ...(log && {grid: {...axis.grid, filter: (_, ticks) => ticks.map(tick => (Math.log10(tick) % 1 ? null : tick))}}),
      },
    ],
    series: [{label: "time", value: (_, s) => (s == null ? "" : clock(s))}, ...curves.map(curve => seriesOf(curve, format))],
  }, any ? uPlot.join(tables) : [[0, lastSecond]], figure);
  chart.over.append(marks);
  const fit = () => chart.setSize({width: figure.clientWidth, height: chart.height});
  new ResizeObserver(fit).observe(figure);
  matchMedia("print").addEventListener("change", fit);
  matchMedia("(prefers-color-scheme: dark)").addEventListener("change", fit);
}

document.querySelectorAll("figure").forEach(draw);
