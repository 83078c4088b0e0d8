import { consoleApi, path, request } from '../../core/api.js';
import { formatAmount, formatBytes, formatDuration, formatTime, inUtc, parseWallClock } from '../../core/format.js';
import { usePolling } from '../../core/polling.js';
import { navigate } from '../../core/router.js';
import { h } from '../../core/view.js';
import { topicApi } from './changes.js';
import { loaded, notice } from '../../widgets/blocks.js';
import { confirmChange } from '../../widgets/dialog.js';
import { column, offsetColumn, table } from '../../widgets/table.js';

const MAX_NAMED_GROUPS = 10;
const PLACES = { timestamp: 'Records before a time', offset: 'Records before an offset', end: 'All records' };
const CUTS = [
  column('Partition', (cut) => cut.partition),
  offsetColumn('Start', 'start'),
  offsetColumn('New start', 'before'),
  offsetColumn('End', 'end'),
];

function readers({ groups, groups_complete: complete }) {
  const names = groups.slice(0, MAX_NAMED_GROUPS).map(({ group }) => group);
  const more = groups.length > names.length ? ` and ${groups.length - names.length} more` : '';
  const known = `Groups that read it: ${names.join(', ')}${more}.`;
  if (complete) return names.length > 0 ? known : 'No group has offsets in it.';
  const doubt = 'Groups may be missing: ACLs hide them from you, or a node does not answer.';
  return names.length > 0 ? `${known} ${doubt}` : doubt;
}

function TopicLoss({ summary: { name, size_bytes: size } }) {
  return loaded(usePolling(consoleApi(path`topics/${name}/use`), 0), (use) =>
    notice(
      'warning',
      `${use.records == null ? 'All records' : formatAmount(use.records, 'record')} will be lost (${formatBytes(size)} with all replicas).`,
      use.last_write_ms != null && `The last write was at ${formatTime(use.last_write_ms)}. `,
      readers(use),
    ),
  );
}

function wayBack(backup) {
  const row = backup?.topics[0];
  if (!['clear', 'encrypted', 'tiered'].includes(row?.copy) || !row.whole_ms) return 'This cannot be undone.';
  return `The backup keeps its records up to ${formatTime(row.whole_ms)} for ${formatDuration(backup.keep_ms)}, under Deleted topics.`;
}

export function deleteTopic(summary, backup) {
  confirmChange({
    title: `Delete ${summary.name}`,
    effect: `Deletes the topic on every node, and the offsets of groups in it. ${wayBack(backup)}`,
    verb: 'Delete',
    danger: true,
    lost: summary.name,
    fields: () => h(TopicLoss, { summary }),
    run: () => request('DELETE', topicApi(summary.name)).then(() => navigate('topics')),
  });
}

/** `before` is the first choice of the dialog: timestamp, offset or end. */
export function deleteRecords({ name, partitions }, before) {
  confirmChange({
    title: `Delete records of ${name}`,
    effect: 'Deletes the oldest records. The topic, its settings and its offsets stay. The dry run changes nothing.',
    verb: 'Delete',
    danger: true,
    lost: name,
    initial: { before },
    fields: (field, values) => [
      field('before', 'Delete', { options: PLACES }),
      values.before === 'offset' && field('offset', 'Offset', { type: 'number', min: 0, required: true }),
      values.before === 'timestamp' &&
        field('time', inUtc.get() ? 'Time in UTC' : 'Local time', { type: 'datetime-local', step: 1, required: true }),
      field('partition', 'Partition', { type: 'number', min: 0, max: partitions - 1, placeholder: 'All' }),
    ],
    async dryRun({ before: place, offset, time, partition }) {
      const at = { offset, timestamp: parseWallClock(time) }[place];
      const { cuts, loss } = await request(
        'GET',
        consoleApi(path`topics/${name}/deletion-plan`, { before: place, at, partition }),
      );
      const blocked = cuts.length === 0;
      return { cuts, blocked, view: [!blocked && table('Dry run', CUTS, cuts), notice('warning', loss)] };
    },
    run: (_, { cuts }) => request('POST', consoleApi(path`topics/${name}/deletion`), { cuts }),
  });
}
