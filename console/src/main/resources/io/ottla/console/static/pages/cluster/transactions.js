import { consoleApi } from '../../core/api.js';
import { formatDuration, formatTime } from '../../core/format.js';
import { usePaged, usePolling, useRight } from '../../core/polling.js';
import { h } from '../../core/view.js';
import { badge, card, linkTo, loaded, notice, pageHeader } from '../../widgets/blocks.js';
import { confirmChange } from '../../widgets/dialog.js';
import { querySelect } from '../../widgets/form.js';
import { column, numberColumn, pagedTable, proseColumn, SearchBox, table } from '../../widgets/table.js';
import { post, rowButton, withActions } from './actions.js';

const SHOWN = 100;
const SHOWN_NAMES = 5;
const TONES = { hanging: 'critical', unclaimed: 'warning' };

const some = (names) =>
  names.slice(0, SHOWN_NAMES).join(', ') +
  (names.length > SHOWN_NAMES ? ` and ${names.length - SHOWN_NAMES} more` : '');

function abortId({ transactional_id: id, partitions }) {
  confirmChange({
    title: `Abort the transaction of ${id}`,
    effect: `Its records in ${some(partitions)} will never be committed. Its producer is fenced and must be restarted.`,
    verb: 'Abort',
    danger: true,
    lost: id,
    run: () => post('transactions/abort', { transactional_id: id }),
  });
}

function abortInPartition({ topic, partition, start_offset: offset, producer_id: producer }) {
  confirmChange({
    title: `Abort a transaction in ${topic}-${partition}`,
    effect: `The records of producer ${producer} from offset ${offset} on will never be committed. Readers then go on.`,
    verb: 'Abort',
    danger: true,
    lost: topic,
    run: () => post('transactions/abort', { topic, partition, start_offset: offset }),
  });
}

const UNCLAIMED = [
  proseColumn('Topic', (row) => linkTo('topics', row.topic)),
  column('Partition', (row) => row.partition),
  column('Start offset', (row) => String(row.start_offset)),
  column('Producer', (row) => String(row.producer_id)),
  column('Last write', (row) => formatTime(row.last_write_ms)),
  column('State', (row) => h('span.badge', { class: TONES[row.state] }, row.state)),
];

function Hanging() {
  const columns = withActions(UNCLAIMED, useRight('ALTER'), (row) =>
    rowButton('Abort', `in ${row.topic}-${row.partition}`, () => abortInPartition(row)),
  );
  return loaded(usePolling(consoleApi('transactions/open'), 15_000), ({ transactions, unsearched, doubts = [] }) => {
    const rows = transactions.filter((row) => row.state !== 'open');
    return [
      unsearched.length > 0 &&
        notice(
          'warning',
          'Some topics were not searched.',
          `A leader or your right to read is missing: ${some(unsearched)}.`,
        ),
      doubts.length > 0 && notice('warning', 'The search may be incomplete.', doubts.join(' ')),
      rows.length === 0
        ? notice(unsearched.length + doubts.length ? null : 'good', 'No hanging transaction was found.')
        : card(
            rows.length > SHOWN ? `The first ${SHOWN} without a coordinator` : 'Without a coordinator',
            h('small', null, 'They block readers of committed records. After 15 minutes they count as hanging.'),
            table('Without a coordinator', columns, rows.slice(0, SHOWN)),
          ),
    ];
  });
}

const KNOWN = withActions(
  [
    proseColumn('Transactional id', (row) => row.transactional_id),
    column('State', (row) => badge(row.state)),
    column('Started', (row) => formatTime(row.started_ms)),
    numberColumn('Timeout', 'timeout_ms', formatDuration),
    proseColumn('Partitions', (row) => some(row.partitions) || '–'),
  ],
  true,
  (row) => row.state === 'Ongoing' && rowButton('Abort', row.transactional_id, () => abortId(row)),
);

export function TransactionsPage({ query: { all = '', search, page } }) {
  return [
    pageHeader('Transactions', 'An open transaction holds back readers of committed records until it ends.'),
    h(Hanging),
    card(
      'With a coordinator',
      [querySelect('Show', 'all', all, { '': 'Unfinished', true: 'All ids' }), h(SearchBox)],
      loaded(usePaged('transactions', { all, search, page }), (found) =>
        pagedTable('Transactions', KNOWN, found, all ? 'There is no transactional id.' : 'No transaction is open.'),
      ),
    ),
  ];
}
