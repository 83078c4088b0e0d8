import { formatCount } from '../../core/format.js';
import { usePolling, useRight } from '../../core/polling.js';
import { h } from '../../core/view.js';
import { alterLink, deleteLink, linkApi, mirrorButtons } from './changes.js';
import {
  badge,
  button,
  card,
  dangerButton,
  linkTo,
  loaded,
  notice,
  pageHeader,
  stallText,
} from '../../widgets/blocks.js';
import { SearchBox, column, numberColumn, pageOf, pagedTable, proseColumn, table } from '../../widgets/table.js';

function lagText({ lag, lag_is_exact: exact }) {
  if (exact) return formatCount(lag);
  return lag > 0 ? `at least ${formatCount(lag)}` : 'unknown';
}

const MIRRORS = [
  proseColumn('Topic', (row) => linkTo('topics', row.mirror_topic_name)),
  column('State', (row) => badge(row.stalled && row.state === 'MIRRORING' ? 'stalled' : row.state)),
  numberColumn('Partitions', 'num_partitions'),
  { ...column('Lag', lagText), kind: 'number' },
  proseColumn('Reason', (row) => (row.stalled ? stallText(row.stalled) : row.reason)),
];
const SETTINGS = [
  column('Setting', (row) => h('code', null, row.name)),
  proseColumn('Value', (row) => (row.is_sensitive ? badge('hidden') : row.value)),
];

export function LinkPage({ name }) {
  const mayAlter = useRight('ALTER');
  const link = usePolling(linkApi(name), 10_000);
  const mirrors = usePolling(linkApi(name, '/mirrors'), 5000);
  const settings = usePolling(linkApi(name, '/configs'), 10_000);
  return [
    pageHeader(
      name,
      'Link',
      mayAlter && mirrorButtons(name),
      mayAlter && dangerButton('Delete', () => deleteLink(name)),
    ),
    link.data?.stalled && notice('critical', 'Stalled', stallText(link.data.stalled)),
    [link.data?.problems, link.data?.warnings]
      .flatMap((entries) => Object.entries(entries ?? {}))
      .map(([subject, text]) => notice('warning', subject, text)),
    card(
      'Mirrored topics',
      h(SearchBox),
      loaded(mirrors, ({ data }) =>
        pagedTable(
          'Mirrors',
          MIRRORS,
          pageOf(data, (row) => row.mirror_topic_name),
          'The link mirrors no topics.',
        ),
      ),
    ),
    card(
      'Settings',
      mayAlter && button('Change', () => alterLink(name)),
      loaded(settings, ({ data }) => table('Settings', SETTINGS, data)),
    ),
  ];
}
