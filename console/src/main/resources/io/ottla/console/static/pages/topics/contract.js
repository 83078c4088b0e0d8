import { formatCount, formatTime } from '../../core/format.js';
import { card, notice } from '../../widgets/blocks.js';
import { column, pageOf, pagedTable, proseColumn } from '../../widgets/table.js';

const RECENT_MS = 5 * 60_000;
const CAUSES = {
  no_schema: 'No schema',
  unknown_schema: 'Unknown schema',
  wrong_subject: 'Wrong subject',
  old_version: 'Old version',
  content: 'Wrong content',
  uncheckable: 'Cannot be checked',
  undecided: 'Undecided batches',
};
const COLUMNS = [
  column('Cause', (row) => CAUSES[row.cause] ?? row.cause),
  column('Outcome', (row) => (row.refused ? 'refused' : 'stored')),
  column('Count', (row) => formatCount(row.records)),
  column('Last', (row) => formatTime(row.last_ms)),
  proseColumn('Last clients', (row) => row.clients.join(', ')),
  proseColumn('Last reason', (row) => row.reason),
];

/** Says that the contract has refused records lately, whichever tab is open. */
export function contractNotice(violations) {
  const last = violations.find((row) => row.refused && Date.now() - row.last_ms < RECENT_MS);
  return last && notice('warning', `The contract refuses records of ${last.clients[0] || 'a client'}.`, last.reason);
}

export const contractCard = (violations) =>
  card(
    'Violations since the brokers started',
    null,
    pagedTable(
      'Violations',
      COLUMNS,
      pageOf(violations, (row) => row.cause),
    ),
  );
