import { formatBytes, formatDuration, formatTime, sumOf } from '../../core/format.js';
import { card, loaded, notice } from '../../widgets/blocks.js';
import { column, numberColumn, offsetColumn, pageOf, pagedTable, proseColumn } from '../../widgets/table.js';

const why = (row) => row.reason ?? row.blocked;
/** The notice says why the store fails. */
const ownReason = (row) => (row.blocked === 'store' ? 'store' : why(row));

const PARTITIONS = [
  column('Partition', (row) => row.partition),
  offsetColumn('First offset', 'log_start'),
  offsetColumn('On disk from', 'local_start'),
  offsetColumn('In store below', 'tiered_end'),
  numberColumn('In store', 'store_bytes', formatBytes),
  numberColumn('On disk', 'local_bytes', formatBytes),
  numberColumn('To copy', 'lag_bytes', formatBytes),
  numberColumn('Due for', 'lag_ms', (ms) => formatDuration(ms || null)),
  numberColumn('Oldest unstored', 'unstored_ms', (ms) => formatDuration(ms || null)),
];

/** Says that a tiered topic does not copy, whichever tab is open. */
export function blockedNotice(partitions) {
  const blocked = partitions.filter((row) => row.blocked && row.blocked !== 'open_transaction');
  const title = `${blocked.length} of ${partitions.length} partitions have trouble with the store.`;
  return blocked.length > 0 && notice('warning', title, `Partition ${blocked[0].partition}: ${why(blocked[0])}`);
}

export const storageCard = (status) =>
  card(
    'Tiered storage',
    null,
    loaded(status, ({ partitions }) =>
      pagedTable(
        'Tiered storage',
        partitions.some(why) ? [...PARTITIONS, proseColumn('Blocked', ownReason)] : PARTITIONS,
        pageOf(partitions, (row) => String(row.partition)),
      ),
    ),
  );

const NOT_COPIED = { left_out: 'left out', lacks_key: 'left out: no key' };

function wholeUpTo({ whole_ms: whole, records_whole_ms: records }) {
  if (whole) return formatTime(whole);
  return records ? `not whole; records up to ${formatTime(records)}` : 'not whole';
}

/** Up to when the backup is whole, for a line of figures. It takes the whole backup, or a topic's row. */
export const backupFigure = (backup) =>
  backup && {
    'Backed up to': NOT_COPIED[backup.copy] ?? wholeUpTo(backup),
  };

/** Names what a backup without a key leaves out. */
export function keyNotice(backup) {
  const topics = (backup?.topics ?? []).filter((row) => row.copy === 'lacks_key').map((row) => `topic ${row.topic}`);
  const lacks = [...(backup?.lacks_users ? ['the users'] : []), ...topics];
  const title = `The backup leaves out ${lacks.join(', ')}.`;
  return lacks.length > 0 && notice('warning', title, 'They hold secrets, and need ottla.backup.key on every broker.');
}

export function backupNotice(row) {
  if (row?.loading > 0) return notice('warning', 'The topic is being loaded from the backup.', row.problem);
  return row?.problem && row.copy !== 'tiered' && notice('warning', 'The backup of this topic waits.', row.problem);
}

/** The sizes for a topic's line of figures. */
export const sizes = (summary, partitions) =>
  partitions.length === 0
    ? { Size: formatBytes(summary.size_bytes) }
    : { 'On disk': formatBytes(summary.size_bytes), 'In store': formatBytes(sumOf(partitions, 'store_bytes')) };
