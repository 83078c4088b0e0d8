import { h } from '../../core/view.js';
import { card } from '../../widgets/blocks.js';

const BOX = { width: 190, height: 50 };
const STEP = { x: 230, y: 70 };
const LABEL_WIDTH = BOX.width - 20;
const KEPT_END = 8;
const UNITS_PER_REM = 14;

/** Places each node one column after its last predecessor. A topology has no cycles. */
function layOut(nodes) {
  const depths = new Map();
  function depth(name) {
    if (!depths.has(name)) {
      const parents = nodes.filter((node) => node.successors.includes(name));
      depths.set(name, Math.max(-1, ...parents.map((parent) => depth(parent.name))) + 1);
    }
    return depths.get(name);
  }
  const rows = [];
  return nodes.map((node) => {
    const level = depth(node.name);
    rows[level] = (rows[level] ?? -1) + 1;
    return { ...node, x: level * STEP.x + 1, y: rows[level] * STEP.y + 1 };
  });
}

const widthOf = (text) => 6.4 * text.length + 2 * text.replace(/[^A-Z]/g, '').length;

/** Generated names differ only at their end, so the middle goes. */
function shorten(name) {
  const text = name.replace(/-0+(?=\d)/g, '-');
  let shown = text;
  for (let start = Math.min(text.length - KEPT_END, LABEL_WIDTH); widthOf(shown) > LABEL_WIDTH; start--) {
    shown = `${text.slice(0, start - 1)}…${text.slice(-KEPT_END)}`;
  }
  return shown;
}

const detail = (node) => node.detail ?? node.pattern ?? ((node.topics ?? node.stores).join(', ') || node.type);
const describe = (node) => [`${node.name} (${detail(node)})`, ...node.successors].join(' to ');

function arrow(from, to) {
  const [start, end] = [from, to].map((node) => node.y + BOX.height / 2);
  const bend = to.x - (STEP.x - BOX.width) / 2;
  return h('path', {
    d: `M${from.x + BOX.width} ${start}C${bend} ${start} ${bend} ${end} ${to.x} ${end}m-6 -4l6 4l-6 4`,
  });
}

function box(node) {
  return h(
    'g',
    { class: node.type, transform: `translate(${node.x} ${node.y})` },
    h('title', null, describe(node)),
    h('rect', { ...BOX, rx: 6 }),
    h('text', { x: 12, y: 21 }, shorten(node.label ?? node.name)),
    h('text.muted', { x: 12, y: 38 }, node.detail ?? shorten(detail(node))),
  );
}

/** A node's `label` and `detail` replace its two lines of text. */
export function topologyCard({ id, global, nodes, below }) {
  const placed = layOut(nodes);
  const width = Math.max(...placed.map((node) => node.x)) + BOX.width + 1;
  const height = Math.max(...placed.map((node) => node.y)) + BOX.height + 1;
  const arrows = placed.flatMap((from) =>
    placed.filter((to) => from.successors.includes(to.name)).map((to) => arrow(from, to)),
  );
  return card(
    `${global ? 'Global store' : 'Subtopology'} ${id}`,
    null,
    h(
      'div.scroll.padded',
      { tabIndex: 0 },
      h(
        'svg.topology',
        {
          viewBox: `0 0 ${width} ${height}`,
          width: `${width / UNITS_PER_REM}em`,
          role: 'img',
          'aria-label': nodes.map(describe).join('; '),
        },
        arrows,
        placed.map(box),
      ),
    ),
    below,
  );
}
