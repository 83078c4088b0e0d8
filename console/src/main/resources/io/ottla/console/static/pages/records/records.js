import {
  formatAmount,
  formatBytes,
  formatCount,
  formatExactTime,
  inUtc,
  parseWallClock,
  showInUtc,
  wallClock,
} from '../../core/format.js';
import { refreshAll, useRevision } from '../../core/polling.js';
import { changeQuery, changedUrl } from '../../core/router.js';
import { h, useState } from '../../core/view.js';
import { downloadMatches, sendMatchesBack } from './bulk.js';
import { missedOrMisread } from './doubts.js';
import { formatSelects, formatsOf } from './formats.js';
import { RecordPanel, placeOf } from './record.js';
import { isTail, useSearch } from './search.js';
import { Timeline } from './timeline.js';
import { badge, button, card, loaded, notice } from '../../widgets/blocks.js';
import { useForm } from '../../widgets/form.js';
import { column, numberColumn, table } from '../../widgets/table.js';

const STARTS = {
  newest: 'Newest',
  end: 'The end',
  beginning: 'The beginning',
  offset: 'An offset',
  timestamp: 'A time',
};

function preview(payload, absent) {
  if (!payload) return badge(absent);
  return [
    h(
      'div.payload',
      null,
      h('code.preview', null, payload.text),
      payload.guess && h('span.badge', { title: payload.guess }, `${payload.format}?`),
    ),
    payload.problem && h('small.preview', { title: payload.problem }, payload.problem),
  ];
}

const COLUMNS = [
  column('Time', (row) => h('a', { href: changedUrl({ record: placeOf(row) }) }, formatExactTime(row.timestamp))),
  numberColumn('Partition', 'partition', String),
  numberColumn('Offset', 'offset', String),
  { ...column('Key', (row) => preview(row.key, 'no key')), kind: 'key' },
  { ...column('Value', (row) => preview(row.value, 'tombstone')), kind: 'value' },
  numberColumn('Size', 'value', (value) => formatBytes(value?.size)),
];

/** A click anywhere in a row follows its link, unless it ends a selection. */
function openRow({ target }) {
  if (!target.closest('a') && getSelection().isCollapsed) target.closest('tbody tr')?.querySelector('a').click();
}

const toggle = (label, on, change) =>
  button(label, () => change(!on), { class: 'switch', role: 'switch', 'aria-checked': on });

const isTime = (text) => /^\d+$/.test(text) && Number(text) < 2.5e14;

function Filters({ search, onSearch }) {
  const time = wallClock(
    search.from === 'timestamp' && isTime(search.at) ? Number(search.at) : Math.floor(Date.now() / 1000) * 1000,
  );
  const { field, values, submit } = useForm({
    ...search,
    time,
    offset: search.from === 'offset' ? search.at : '0',
    end: isTime(search.before) ? wallClock(Number(search.before)) : '',
  });
  const apply = ({ from, partition, key, text, where, offset, time: chosen, end }) => {
    onSearch();
    changeQuery({
      from,
      partition,
      key,
      text,
      where,
      at: { offset, timestamp: parseWallClock(chosen) }[from],
      before: end ? parseWallClock(end) : null,
      cursor: null,
    });
  };
  return h(
    'form.toolbar',
    { onSubmit: submit(apply) },
    field('from', 'Start at', { options: STARTS }),
    values.from === 'offset' && field('offset', 'Offset', { type: 'number', min: 0, required: true }),
    values.from === 'timestamp' &&
      field('time', inUtc.get() ? 'Time in UTC' : 'Local time', {
        type: 'datetime-local',
        step: 0.001,
        required: true,
      }),
    field('end', 'End before', { type: 'datetime-local', step: 'any' }),
    field('partition', 'Partition', { type: 'number', min: 0, placeholder: 'All' }),
    field('key', 'Key equals'),
    field('text', 'Contains text'),
    field('where', 'Fields', { class: 'long', placeholder: 'price > 5 and city = Köln' }),
    h('button', null, 'Search'),
  );
}

function footer(found, tail, onMore) {
  const { rows, scanned, remaining, absentField, passed, searching, last } = found;
  // A guess has a mark in its row, and an empty list names the absent field itself.
  const doubts = { ...last, ...found, guessed: 0, absent_field: rows.length > 0 && absentField };
  return h(
    'div.pager.padded.spread',
    null,
    h(
      'span',
      { role: searching ? 'status' : undefined },
      `${formatCount(rows.length)} shown of ${formatCount(scanned)} read.`,
      passed > 0 && ` The first ${formatAmount(passed, 'row')} made room.`,
      missedOrMisread(doubts).map((sentence) => ` ${sentence}`),
      remaining > 0 ? ` ${formatAmount(remaining, 'offset')} to go.` : ` This is the ${tail ? 'beginning' : 'end'}.`,
    ),
    searching
      ? h(
          'div.row',
          null,
          h('progress', { 'aria-label': 'Search', value: scanned, max: scanned + remaining }),
          button('Stop', found.stop),
        )
      : remaining > 0 && button(tail ? 'Older' : 'Continue', onMore),
  );
}

const isFiltered = ({ key, text, where, undecodable, before }) => Boolean(key || text || where || undecodable || before);

function emptyText({ searching, remaining, absentField }, search, live) {
  if (absentField) return absentField;
  if (searching) return 'Searching…';
  if (search.from === 'end' && live) return 'Waiting for records…';
  if (remaining > 0) return 'No record matches so far.';
  return isFiltered(search) ? 'No record matches.' : 'There is no record here yet.';
}

function Results({ name, topic, search, formats, query }) {
  const tail = isTail(search);
  const [live, setLive] = useState(true);
  const whole = { ...search, ...formats };
  const [searches, setSearches] = useState(0);
  const revision = useRevision();
  // A list that began at the end would lose the record that was just produced.
  const round = JSON.stringify([formats, topic.id, searches, search.from === 'end' || revision]);
  const found = useSearch(name, whole, live && !query.record, round);
  const { rows = [], error, last } = found;
  const more = () => {
    setLive(false);
    found.more();
  };
  // A phone shows the records first.
  const [unfolded, setUnfolded] = useState(!tail || isFiltered(search) || Boolean(search.partition));
  const folding = { class: !unfolded && 'wide-only' };
  const switchZone = (on) => {
    showInUtc(on);
    refreshAll();
  };
  const tools = [
    button('Filter', () => setUnfolded(!unfolded), { class: 'narrow-only', 'aria-expanded': unfolded }),
    h(
      'div.row',
      folding,
      formatSelects(formats, rows),
      toggle('Undecodable', search.undecodable === 'true', (on) => changeQuery({ undecodable: on || null, cursor: null })),
      toggle('UTC', inUtc.get(), switchZone),
    ),
    tail && toggle('Live', live, setLive),
    rows.some((row) => row.dead_letter_of) && button('Send back', () => sendMatchesBack(name, whole)),
    button('Download', () => downloadMatches(name, whole)),
  ];
  const longestKey = Math.max(0, ...rows.map((row) => row.key?.text.length ?? 0));
  return [
    card(
      'Records',
      tools,
      h('div', folding, h(Filters, { key: inUtc.get(), search, onSearch: () => setSearches(searches + 1) })),
      loaded({ data: last, error }, ({ offline }) => [
        offline.length > 0 &&
          notice('warning', `Partitions without a leader that answers are left out: ${offline.join(', ')}`),
        h(
          'div.records',
          { class: longestKey > 10 && 'long-keys', onClick: openRow },
          table('Records', COLUMNS, rows, emptyText(found, search, live)),
        ),
        footer(found, tail, more),
      ]),
    ),
    query.record && h(RecordPanel, { topic, place: query.record, formats, undecodable: search.undecodable, rows }),
  ];
}

export function RecordsTab({ name, query, topic }) {
  const { from = 'newest', at, partition, key, text, where, undecodable, before, cursor } = query;
  const search = { from, at, partition, key, text, where, undecodable, before, cursor };
  const formats = formatsOf(query);
  inUtc.use();
  return [
    h(Timeline, { name, partition, minutes: query.minutes }),
    h(Results, { key: JSON.stringify(search), name, topic, search, formats, query }),
  ];
}
