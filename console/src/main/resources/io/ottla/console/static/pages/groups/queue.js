import { formatCount, formatDuration } from '../../core/format.js';
import { h } from '../../core/view.js';
import { linkTo, notice } from '../../widgets/blocks.js';
import { column } from '../../widgets/table.js';

const MAX_STALLS = 3;
const MAX_KEYS = 3;

const letterTopics = (deliveries) => [deliveries?.dead_letters ?? [], deliveries?.own_dead_letters ?? []].flat();

/** A leader lists only the partitions in use, so the others count as 0. Only their waiting letters are unknown. */
function count(deliveries, field, rows) {
  const unknown = deliveries?.incomplete || (field === 'dead_letters_waiting' && letterTopics(deliveries).length > 0);
  if (!deliveries || (unknown && rows.length === 0)) return '–';
  return formatCount(rows.reduce((sum, row) => sum + row[field], 0));
}

/** The columns that a share group adds to its partitions. */
export function deliveryColumns(deliveries) {
  const own = ({ topic, partition }) =>
    deliveries?.data.filter((row) => row.topic === topic && row.partition === partition) ?? [];
  const counted = (label, field) => ({ ...column(label, (row) => count(deliveries, field, own(row))), kind: 'number' });
  return [
    counted('Held', 'held'),
    counted('Dead letters waiting', 'dead_letters_waiting'),
    counted('Written', 'dead_letters_written'),
  ];
}

const leaderCounts = (deliveries) => (deliveries?.jobs ?? []).filter((row) => row.start_offset >= 0).map((row) => row.counts);

/** Null unless every partition has the figure. */
function sumOfAll(all, value) {
  const figures = all.map((counts) => (counts ? value(counts) : null));
  return figures.length === 0 || figures.some((one) => one == null) ? null : figures.reduce((sum, one) => sum + one);
}

function keyWaits(all) {
  const jobs = sumOfAll(all, (counts) => counts.key_waits?.jobs);
  const keys = all.flatMap((counts) => counts.key_waits?.keys ?? []).sort((one, other) => other.jobs - one.jobs);
  const named = keys.slice(0, MAX_KEYS).map((one) => `${formatCount(one.jobs)} behind ${one.key}`);
  return jobs === 0 ? {} : { 'Waiting for their key': [formatCount(jobs), h('small', null, ' ', named.join(', '))] };
}

function deadLetters(deliveries) {
  const found = letterTopics(deliveries);
  if (found.length === 0) return deliveries ? 'no topic' : '–';
  const waiting = deliveries.data.reduce((sum, row) => sum + row.dead_letters_waiting, 0);
  const links = found.flatMap(({ topic }, index) => [index > 0 && ', ', linkTo('topics', topic)]);
  return [
    formatCount(sumOfAll(leaderCounts(deliveries), (counts) => counts.dead_letters)),
    h('small', null, ' open, in ', ...links, waiting > 0 && `, ${formatCount(waiting)} waiting`),
  ];
}

const CAUSES = { rejected: 'rejected', delivery_limit: 'at the delivery limit', retention: 'by retention' };

/** The leaders' counts; none unless every partition in which the group has begun has them. */
function jobFigures(deliveries) {
  const all = leaderCounts(deliveries);
  if (all.length === 0 || all.includes(null)) return {};
  const sum = (value) => sumOfAll(all, value);
  const dropped = Object.entries(CAUSES)
    .map(([cause, words]) => [sum((counts) => counts.dropped[cause]), words])
    .filter(([number]) => number > 0);
  const heldBack = sum((counts) => counts.held_back);
  return {
    Waiting: [
      formatCount(sum((counts) => counts.waiting)),
      heldBack > 0 && h('small', null, ` ${formatCount(heldBack)} held back by a limit`),
    ],
    ...keyWaits(all),
    Held: formatCount(sum((counts) => counts.held)),
    Delayed: formatCount(sum((counts) => counts.delayed)),
    'Oldest job': formatDuration(all.reduce((most, counts) => Math.max(most, counts.oldest_age_ms ?? 0), 0) || null),
    Dropped: [
      formatCount(dropped.reduce((total, [number]) => total + number, 0)),
      h('small', null, ' ', dropped.map(([number, words]) => `${formatCount(number)} ${words}`).join(', ')),
    ],
  };
}

export const queueFigures = (deliveries) => ({
  Held: count(deliveries, 'held', deliveries?.data ?? []),
  ...jobFigures(deliveries),
  'Dead letters': deadLetters(deliveries),
});

export const stalls = (deliveries) => deliveries?.data.filter((row) => row.stall) ?? [];

export function queueNotices(deliveries) {
  const stalled = stalls(deliveries);
  return [
    stalled.length > 0 &&
      notice(
        'critical',
        'The queue stands still.',
        stalled.slice(0, MAX_STALLS).map((row) => h('p', null, `${row.topic} / ${row.partition}: ${row.stall}`)),
        stalled.length > MAX_STALLS && `And ${stalled.length - MAX_STALLS} more partitions.`,
      ),
    deliveries?.incomplete &&
      notice('warning', 'Held records may be missing.', 'A node does not answer; see the overview.'),
  ];
}
