import { formatAmount, indentJson } from '../../core/format.js';
import { h, useState } from '../../core/view.js';
import { button } from '../../widgets/blocks.js';

const MAX_EDITS = 2000;
const CONTEXT_LINES = 3;

const cell = (line, tone, sign) => (line === undefined ? h('td') : h('td', { class: tone }, sign, line));
const equalRows = (lines) => lines.map((line) => h('tr', null, cell(line, null, '  '), cell(line, null, '  ')));

/** Runs of equal lines, and changes in which the removed lines stand beside those that replace them. */
function sections(before, after) {
  const [old, fresh] = [before, after].map(({ schema }) => indentJson(schema).split('\n'));
  const parts = globalThis.Diff.diffArrays(old, fresh, { maxEditLength: MAX_EDITS }) ?? [
    { removed: true, value: old },
    { added: true, value: fresh },
  ];
  const all = [];
  for (const { added, removed, value } of parts) {
    if (!added && !removed) all.push({ equal: value });
    else {
      if (!all.at(-1) || all.at(-1).equal) all.push({ left: [], right: [] });
      all.at(-1)[added ? 'right' : 'left'] = value;
    }
  }
  return all;
}

/** Shows only the lines next to a change until it is opened. */
function EqualLines({ lines, first, last }) {
  const [open, setOpen] = useState(false);
  const from = first ? 0 : CONTEXT_LINES;
  const to = lines.length - (last ? 0 : CONTEXT_LINES);
  if (open || to - from < 2) return equalRows(lines);
  return [
    equalRows(lines.slice(0, from)),
    h(
      'tr.folded',
      null,
      h(
        'td',
        { colSpan: 2 },
        button(`Show ${formatAmount(to - from, 'equal line')}`, () => setOpen(true)),
      ),
    ),
    equalRows(lines.slice(to)),
  ];
}

const changedRows = ({ left, right }) =>
  Array.from({ length: Math.max(left.length, right.length) }, (_, index) =>
    h('tr', null, cell(left[index], 'critical', '− '), cell(right[index], 'good', '+ ')),
  );

/** Two versions of a subject side by side. */
export function diffView(before, after) {
  const heading = ({ version, id }) => h('th', { scope: 'col' }, `Version ${version} · id ${id}`);
  const rows = (section, index, all) =>
    section.equal
      ? h(EqualLines, { lines: section.equal, first: index === 0, last: index === all.length - 1 })
      : changedRows(section);
  return h(
    'table.diff',
    { key: `${before.version} ${after.version}`, 'aria-label': 'Differences' },
    h('thead', null, h('tr', null, heading(before), heading(after))),
    h('tbody', null, sections(before, after).map(rows)),
  );
}
