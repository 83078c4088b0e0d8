import { formatBytes, formatShort, formatTime, inUtc, sumOf } from '../core/format.js';
import { activeTheme } from '../core/theme.js';
import { h, useLayoutEffect, useRef, useState } from '../core/view.js';
import { card } from './blocks.js';

const { uPlot } = globalThis;
const BYTE_STEPS = Array.from({ length: 50 }, (_, power) => 2 ** power);
const WHOLE_STEPS = Array.from({ length: 45 }, (_, step) => [1, 2, 5][step % 3] * 10 ** Math.floor(step / 3));
const DAY_SECONDS = 86_400;

function timeLabels(_, ticks, _axis, _space, stepSeconds) {
  const [from, to] = stepSeconds >= DAY_SECONDS ? [5, 10] : [11, stepSeconds < 60 ? 19 : 16];
  return ticks.map((seconds) => formatTime(seconds * 1000).slice(from, to));
}

/** At least a minute, also without points. */
const timeRange = (min, max) => [Math.min(min ?? max, max - 60), max];

function options(element, { series, format, bars }, onHover) {
  const style = getComputedStyle(element);
  const rem = parseFloat(style.fontSize);
  const axis = { stroke: style.color, font: `${Math.round(rem * 0.8)}px ${style.fontFamily}`, ticks: { show: false } };
  const line = (colour) => ({
    stroke: colour,
    fill: colour.replace(')', bars ? ', 0.75)' : ', 0.08)'),
    width: bars ? 0 : rem / 9,
    points: { show: (chart) => !bars && chart.data[0].length < 3, size: rem / 3, fill: colour },
    ...(bars && { paths: uPlot.paths.bars({ size: [0.85], align: 1 }) }),
  });
  return {
    width: element.clientWidth,
    height: element.clientHeight,
    padding: [rem / 2, rem * 1.8, 0, 0],
    legend: { show: false },
    cursor: { y: false, drag: { x: false } },
    scales: {
      x: { range: (_, min, max) => timeRange(min, max ?? Date.now() / 1000) },
      y: { range: (_, _min, max) => [0, Math.max(1, max * 1.1)] },
    },
    axes: [
      { ...axis, grid: { show: false }, size: rem * 2.2, space: rem * 6, values: timeLabels },
      {
        ...axis,
        grid: { stroke: style.borderTopColor, width: 1 },
        size: rem * 5,
        ...(format === formatBytes && { incrs: BYTE_STEPS }),
        ...(bars && { incrs: WHOLE_STEPS }),
        space: rem * (bars ? 1.2 : 2.2),
        values: (_, ticks) => ticks.map(format),
      },
    ],
    series: [{}, ...Object.keys(series).map((_, index) => line([style.fill, style.stroke][index]))],
    hooks: { setCursor: [(chart) => onHover(chart.cursor.idx)] },
  };
}

/** A card that plots one or two fields of `points` over their `time`. `series` maps fields to labels, or to functions that label a value. */
export function Plot({ title, tools, points, series, format = formatShort, bars, onPick }) {
  const element = useRef();
  const chart = useRef();
  const [hovered, setHovered] = useState(null);
  const names = Object.keys(series);
  const data = [
    points.map((point) => point.time / 1000),
    ...names.map((name) => points.map((point) => point[name] ?? null)),
  ];
  useLayoutEffect(() => {
    const host = element.current;
    chart.current = new uPlot(options(host, { series, format, bars }, setHovered), data, host);
    const resizes = new ResizeObserver(() =>
      chart.current.setSize({ width: host.clientWidth, height: host.clientHeight }),
    );
    resizes.observe(host);
    return () => {
      resizes.disconnect();
      chart.current.destroy();
    };
  }, [activeTheme.use(), inUtc.use()]);
  useLayoutEffect(() => {
    chart.current.setData(data);
  }, [points]);

  const picked = points[hovered];
  const current = (name) => (bars ? sumOf(points, name) : points.at(-1)?.[name]);
  const legend = names.map((name) => {
    const value = picked ? picked[name] : current(name);
    return h('span.legend', null, `${format(value)} ${series[name].call?.(null, value) ?? series[name]}`);
  });
  const peak = format(Math.max(0, ...data.slice(1).flat()));
  return card(
    picked ? formatTime(picked.time) : title,
    [legend, tools],
    h('div.plot', {
      ref: element,
      role: 'img',
      'aria-label': `${title}: the peak is ${peak}`,
      onClick: () => picked && onPick?.(picked.time),
    }),
  );
}
