import { formatCount } from '../core/format.js';
import { changeQuery, changedUrl, route } from '../core/router.js';
import { h, useEffect, useLayoutEffect, useState } from '../core/view.js';
import { button } from './blocks.js';

const PAGE_SIZE = 50;
const TYPING_PAUSE_MS = 200;

export const column = (title, cell, sort) => ({ title, cell, sort });
export const proseColumn = (title, cell, sort) => ({ title, cell, sort, kind: 'prose' });
export const numberColumn = (title, name, format = formatCount, sort) => ({
  title,
  cell: (row) => format(row[name]),
  sort,
  kind: 'number',
});

/** An offset is a name, which people paste into commands, so it has no separators. */
export const offsetColumn = (title, name) => numberColumn(title, name, (offset) => String(offset ?? '–'));

function heading({ title, sort, kind }) {
  const direction = sort === 'name' ? 'ascending' : 'descending';
  const sorted = sort === (route.get().query.sort ?? 'name');
  return h(
    'th',
    { scope: 'col', class: kind, 'aria-sort': sorted ? direction : undefined },
    sort ? h('a', { href: changedUrl({ sort, page: null }) }, title) : title,
  );
}

export function table(label, columns, rows, empty = 'Nothing matches.') {
  if (rows.length === 0) return h('p.empty', null, empty);
  const line = (row) =>
    h(
      'tr',
      null,
      columns.map(({ title, cell, kind }) => h('td', { class: kind, 'data-label': title }, cell(row))),
    );
  return h(
    'div.scroll',
    { tabIndex: 0, role: 'group', 'aria-label': `${label} table` },
    h(
      'table.list',
      { 'aria-label': label },
      h('thead', null, h('tr', null, columns.map(heading))),
      h('tbody', null, rows.map(line)),
    ),
  );
}

export function pagedTable(label, columns, { data, total, page, page_size: size }, empty) {
  const first = (page - 1) * size;
  const last = first + data.length;
  const turn = (text, by, disabled) => button(text, () => changeQuery({ page: page + by }), { disabled });
  return [
    table(label, columns, data, route.get().query.search ? undefined : empty),
    total > size &&
      h(
        'div.pager.padded.spread',
        null,
        `${formatCount(first + 1)}–${formatCount(last)} of ${formatCount(total)}`,
        h('div.row', null, turn('Previous', -1, page === 1), turn('Next', 1, last >= total)),
      ),
  ];
}

/** Filters and pages the rows of an API that returns all of them. */
export function pageOf(rows, nameOf) {
  const { search = '', page: wanted } = route.get().query;
  const found = rows.filter((row) => nameOf(row).toLowerCase().includes(search.toLowerCase()));
  const page = Math.max(1, Math.min(parseInt(wanted, 10) || 1, Math.ceil(found.length / PAGE_SIZE)));
  return {
    data: found.slice((page - 1) * PAGE_SIZE, page * PAGE_SIZE),
    total: found.length,
    page,
    page_size: PAGE_SIZE,
  };
}

export function SearchBox() {
  const { search = '' } = route.use().query;
  const [text, setText] = useState(search);
  useLayoutEffect(() => setText(search), [search]);
  useEffect(() => {
    if (text === search) return undefined;
    const timer = setTimeout(() => location.replace(changedUrl({ search: text, page: null })), TYPING_PAUSE_MS);
    return () => clearTimeout(timer);
  }, [text]);
  return h('input', {
    type: 'search',
    'aria-label': 'Filter by name',
    placeholder: 'Filter by name',
    value: text,
    onInput: (event) => setText(event.target.value),
  });
}
