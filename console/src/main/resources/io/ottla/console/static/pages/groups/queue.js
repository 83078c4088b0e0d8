import { formatCount, formatDuration, formatSum } from '../../core/format.js';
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

const figuresOf = (all, value) => all.map((counts) => counts && value(counts));

function keyWaits(all) {
  const jobs = figuresOf(all, (counts) => counts.key_waits?.jobs);
  const keys = all.flatMap((counts) => counts?.key_waits?.keys ?? []).sort((one, other) => other.jobs - one.jobs);
  const named = keys.slice(0, MAX_KEYS).map((one) => `${formatCount(one.jobs)} behind ${one.key}`);
  return jobs.some(Boolean) ? { 'Waiting for their key': [formatSum(jobs), h('small', null, ' ', named.join(', '))] } : {};
}

function deadLetters(deliveries) {
  const found = letterTopics(deliveries);
  if (found.length === 0) return deliveries ? 'no topic' : '–';
  const waiting = deliveries.data.reduce((sum, row) => sum + row.dead_letters_waiting, 0);
  const links = found.flatMap(({ topic }, index) => [index > 0 && ', ', linkTo('topics', topic)]);
  return [
    formatSum(figuresOf(leaderCounts(deliveries), (counts) => counts.dead_letters)),
    h('small', null, ' open, in ', ...links, waiting > 0 && `, ${formatCount(waiting)} waiting`),
  ];
}

const CAUSES = { rejected: 'rejected', delivery_limit: 'at the delivery limit', retention: 'by retention' };

/** A partition in which the group has begun lacks its counts while its leader does not answer. */
function jobFigures(deliveries) {
  const all = leaderCounts(deliveries);
  const sum = (value) => formatSum(figuresOf(all, value));
  const some = (value, words) => (figuresOf(all, value).some(Boolean) ? [`${sum(value)} ${words}`] : []);
  const dropped = Object.entries(CAUSES).flatMap(([cause, words]) => some((counts) => counts.dropped[cause], words));
  return {
    Waiting: [sum((counts) => counts.waiting), h('small', null, ' ', some((counts) => counts.held_back, 'held back by a limit'))],
    ...keyWaits(all),
    Held: sum((counts) => counts.held),
    Delayed: sum((counts) => counts.delayed),
    'Oldest job': formatDuration(all.reduce((most, counts) => Math.max(most, counts?.oldest_age_ms ?? 0), 0) || null),
    Dropped: [
      sum((counts) => Object.values(counts.dropped).reduce((total, one) => total + one)),
      h('small', null, ' ', dropped.join(', ')),
    ],
  };
}

export const queueFigures = (deliveries) => ({ ...jobFigures(deliveries), 'Dead letters': deadLetters(deliveries) });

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
    (deliveries?.incomplete || leaderCounts(deliveries).includes(null)) &&
      notice('warning', 'The counts of jobs are partial.', 'A node does not answer; see the overview.'),
  ];
}
