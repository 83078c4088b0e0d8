import { consoleApi, request } from '../../core/api.js';
import { formatAmount } from '../../core/format.js';
import { navigate } from '../../core/router.js';
import { forgetUndos } from '../../core/undo.js';
import { lagColumn } from './lag.js';
import { confirmChange } from '../../widgets/dialog.js';
import { numberColumn, proseColumn, table } from '../../widgets/table.js';

const LOST = [proseColumn('Topic', (row) => row.topic), numberColumn('Partitions', 'partitions'), lagColumn()];
const RESTART = 'Its consumers then start where their reset policy says, so they repeat or skip records.';

export function deleteGroup(group, topics) {
  confirmChange({
    title: `Delete ${group}`,
    effect: `Deletes the group and its offsets in ${formatAmount(topics.length, 'topic')}. ${RESTART}`,
    verb: 'Delete',
    danger: true,
    lost: group,
    fields: () => topics.length > 0 && table('Lost offsets', LOST, topics),
    async run() {
      await request('DELETE', consoleApi('group', { group }));
      forgetUndos(group);
      navigate('groups');
    },
  });
}

/** A group without members ends with its last offset, so `isLast` leaves its page. */
export function deleteOffsets(group, row, isLast) {
  confirmChange({
    title: `Delete offsets of ${group}`,
    effect: `Deletes the group's offsets in ${row.topic}. ${RESTART}`,
    verb: 'Delete',
    danger: true,
    lost: group,
    fields: () => table('Lost offsets', LOST, [row]),
    async run() {
      await request('DELETE', consoleApi('group/offsets', { group, topic: row.topic }));
      if (isLast) navigate('groups');
    },
  });
}
