import { consoleApi, request } from '../../core/api.js';
import { formatCount, inUtc, parseWallClock } from '../../core/format.js';
import { usePolling } from '../../core/polling.js';
import { navigate } from '../../core/router.js';
import { applyReset, storedUndo, undoReset } from '../../core/undo.js';
import { h } from '../../core/view.js';
import { button, notice } from '../../widgets/blocks.js';
import { confirmChange } from '../../widgets/dialog.js';
import { column, offsetColumn, table } from '../../widgets/table.js';

const TARGETS = { beginning: 'The beginning', end: 'The end', offset: 'An offset', timestamp: 'A time' };

function consequence({ from, to }) {
  if (from == null) return 'first commit';
  if (to == null) return 'removes the commit';
  const distance = Number(BigInt(String(to)) - BigInt(String(from)));
  if (distance === 0) return 'no change';
  return `${distance < 0 ? 'repeats' : 'skips'} ${formatCount(Math.abs(distance))}`;
}

const CHANGES = [
  column('Partition', (row) => `${row.topic} / ${row.partition}`),
  offsetColumn('Now', 'from'),
  offsetColumn('After', 'to'),
  column('Effect', consequence),
];

/** An input that offers the names of a list. Another name may be typed, because a reset can create a group. */
function NameField({ field, name, label, list, ...props }) {
  const { data } = usePolling(consoleApi(list, { page_size: 1000 }), 0);
  return field(name, label, { suggestions: data?.data.map((row) => row.name) ?? [], ...props });
}

export function resetOffsets(initial) {
  confirmChange({
    title: 'Reset offsets',
    effect: 'Sets where the group continues to read. The dry run changes nothing.',
    verb: 'Reset',
    danger: true,
    initial,
    fields: (field, { to, topic }) => [
      h(NameField, { field, name: 'group', label: 'Group', list: 'groups', required: true }),
      h(NameField, { field, name: 'topic', label: 'Topic', list: 'topics', placeholder: "All of the group's topics" }),
      topic && field('partition', 'Partition', { type: 'number', min: 0, placeholder: 'All' }),
      field('to', 'Reset to', { options: TARGETS }),
      to === 'offset' && field('offset', 'Offset', { type: 'number', min: 0, required: true }),
      to === 'timestamp' &&
        field('time', inUtc.get() ? 'Time in UTC' : 'Local time', { type: 'datetime-local', step: 1, required: true }),
    ],
    async dryRun({ group, topic, partition, to, offset, time }) {
      const at = { offset, timestamp: parseWallClock(time) }[to];
      const { changes, refusal, warnings } = await request(
        'GET',
        consoleApi('group/reset-plan', { group, topic, partition: topic && partition, to, at }),
      );
      return {
        changes,
        blocked: Boolean(refusal),
        view: [
          table('Dry run', CHANGES, changes),
          [refusal, ...warnings].map((text) => text && notice('warning', text)),
        ],
      };
    },
    async run({ group }, { changes }) {
      await applyReset(group, changes);
      navigate('groups', { name: group });
    },
  });
}

/** Offers to undo this tab's last reset of the group. */
export function undoButton(group, shared) {
  const changes = storedUndo(group);
  const undo = () =>
    confirmChange({
      title: 'Undo the reset',
      effect:
        'Restores these offsets, unless the group has committed others since.' +
        (shared ? ' Leases end. Every job from these offsets on is delivered anew, also finished and dead ones.' : ''),
      verb: 'Undo',
      fields: () => table('Changes', CHANGES, changes),
      run: () => undoReset(group),
    });
  return changes && button('Undo reset', undo);
}
