import { consoleApi, path } from '../../core/api.js';
import { formatBytes, formatCount, formatTime } from '../../core/format.js';
import { usePolling } from '../../core/polling.js';
import { changeQuery, changedUrl } from '../../core/router.js';
import { h, useState } from '../../core/view.js';
import { PAYLOAD_FORMATS, RecordDialog } from './record.js';
import { badge, button, card, loaded, notice } from '../../widgets/blocks.js';
import { querySelect, useForm } from '../../widgets/form.js';
import { Plot } from '../../widgets/plot.js';
import { column, numberColumn, table } from '../../widgets/table.js';

const MAX_LIVE_ROWS = 200;
const STARTS = {
  newest: 'Newest',
  end: 'The end',
  beginning: 'The beginning',
  offset: 'An offset',
  timestamp: 'A time',
};
const SPANS = { 15: '15 minutes', 60: '1 hour', 1440: '24 hours', 10080: '7 days' };
const NO_POINTS = [];

function preview(payload) {
  if (!payload) return h('span.muted', null, 'null');
  return [h('code.preview', null, payload.text), payload.problem && h('small.preview', null, payload.problem)];
}

const COLUMNS = [
  column('Time', (row) =>
    h('a', { href: changedUrl({ record: `${row.partition}:${row.offset}` }) }, formatTime(row.timestamp)),
  ),
  numberColumn('Partition', 'partition'),
  numberColumn('Offset', 'offset'),
  column('Key', (row) => preview(row.key)),
  column('Value', (row) => preview(row.value)),
  numberColumn('Size', 'value', (value) => formatBytes(value?.size)),
];

function Timeline({ name, partition, minutes = '60' }) {
  const { data, error } = usePolling(consoleApi(path`topics/${name}/timeline`, { minutes, partition }), 30_000);
  return h(Plot, {
    title: 'Timeline',
    bars: true,
    points: data?.points ?? NO_POINTS,
    series: { value: 'records' },
    tools: [
      error && badge('unavailable'),
      data?.offline.length > 0 && badge('partitions offline'),
      querySelect('Time span', 'minutes', minutes, SPANS),
    ],
    onPick: (at) => changeQuery({ from: 'timestamp', at, cursor: null }),
  });
}

function Filters({ search }) {
  const time = formatTime(search.from === 'timestamp' ? Number(search.at) : Date.now()).replace(' ', 'T');
  const { field, values, submit } = useForm({ ...search, time, offset: search.from === 'offset' ? search.at : '0' });
  const apply = ({ from, partition, key, text, offset, time: chosen }) =>
    changeQuery({ from, partition, key, text, at: { offset, timestamp: Date.parse(chosen) }[from], cursor: null });
  return h(
    'form.toolbar',
    { onSubmit: submit(apply) },
    field('from', 'Start at', { options: STARTS }),
    values.from === 'offset' && field('offset', 'Offset', { type: 'number', min: 0, required: true }),
    values.from === 'timestamp' && field('time', 'Local time', { type: 'datetime-local', step: 1, required: true }),
    field('partition', 'Partition', { type: 'number', min: 0, placeholder: 'All' }),
    field('key', 'Key equals'),
    field('text', 'Contains text'),
    h('button', null, 'Search'),
  );
}

function prepend(old, fresh) {
  if (!old) return fresh;
  // Older rows are removed when records are missing after them, so that the table has no hidden gap.
  const overrun = !old.more && fresh.skipped + fresh.dropped > 0;
  const records = [...fresh.records, ...(overrun ? [] : old.records)];
  if (old.more) records.sort((one, other) => other.timestamp - one.timestamp);
  return {
    ...fresh,
    records: records.slice(0, MAX_LIVE_ROWS),
    dropped: old.dropped + fresh.dropped,
    scanned: old.scanned + fresh.scanned,
    skipped: old.skipped + fresh.skipped,
  };
}

function results({ records, scanned, skipped, dropped, offline, open_transactions: open, more, cursor }, live) {
  return [
    offline.length > 0 &&
      notice('warning', `Partitions without a leader that answers are left out: ${offline.join(', ')}`),
    table('Records', COLUMNS, records, live ? 'Waiting for records…' : 'No record matches in this range.'),
    h(
      'div.pager.padded.spread',
      null,
      `${formatCount(records.length)} shown of ${formatCount(scanned)} read.`,
      skipped > 0 && ` ${formatCount(skipped)} earlier offsets were not read: start at the beginning to search them.`,
      dropped > 0 && ` ${formatCount(dropped)} earlier matches did not fit.`,
      open.length > 0 && ` An open transaction holds back the last records of partition ${open.join(', ')}.`,
      live && more && ' Still reading: newer records follow.',
      !live && (more ? button('Continue', () => changeQuery({ cursor })) : ' This is the end.'),
    ),
  ];
}

export function RecordsTab({ name, query }) {
  const { from = 'newest', at, partition, key, text, cursor, format = 'auto' } = query;
  const search = { from, at, partition, key, text, cursor, format };
  const url = (changes) => consoleApi(path`topics/${name}/records`, { ...search, ...changes });
  const live = from === 'newest' || from === 'end';
  const [paused, setPaused] = useState(false);
  const following = { next: (last) => url({ cursor: last.cursor, limit: MAX_LIVE_ROWS }), merge: prepend };
  const found = usePolling(url(), live && !paused && !query.record ? 1500 : 0, live ? following : {});
  const tools = [
    querySelect('Show as', 'format', format, PAYLOAD_FORMATS),
    live && button('Live', () => setPaused(!paused), { 'aria-pressed': !paused }),
  ];
  return [
    h(Timeline, { name, partition, minutes: query.minutes }),
    card(
      'Records',
      tools,
      h(Filters, { key: url(), search }),
      loaded(found, (data) => results(data, live)),
    ),
    query.record && h(RecordDialog, { topic: name, place: query.record, format }),
  ];
}
