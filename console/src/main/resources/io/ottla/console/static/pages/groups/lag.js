import { formatCount, formatShort } from '../../core/format.js';
import { h } from '../../core/view.js';
import { column } from '../../widgets/table.js';

function tone({ lag, change, growing, members }) {
  if (lag === 0) return 'good';
  if (growing) return 'critical';
  return lag > 0 && (change > 0 || members === 0) && 'warning';
}

/** A lag in its colour, and its change over the last two minutes. */
export function lagView(row) {
  const { lag, change } = row;
  const trend = `${change > 0 ? '↑' : '↓'} ${formatShort(Math.abs(change))}`;
  return h(
    'span.lag',
    { class: tone(row) },
    h('span', null, formatCount(lag)),
    Boolean(change) && h('small', { title: 'The change over the last two minutes' }, ` (${trend})`),
  );
}

export const lagColumn = (sort) => ({ ...column('Lag', lagView, sort), kind: 'number' });
