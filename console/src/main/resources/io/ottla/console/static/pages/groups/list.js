import { usePaged } from '../../core/polling.js';
import { h } from '../../core/view.js';
import { lagColumn } from './lag.js';
import { badge, card, linkTo, loaded, notice, pageHeader } from '../../widgets/blocks.js';
import { SearchBox, column, numberColumn, pagedTable, proseColumn } from '../../widgets/table.js';

const COLUMNS = [
  proseColumn('Name', (group) => linkTo('groups', group.name), 'name'),
  column('Type', (group) => group.type),
  column('State', (group) => badge(group.stalled ? 'stalled' : group.state)),
  numberColumn('Members', 'members'),
  lagColumn('lag'),
];

export function GroupsPage({ query }) {
  const groups = usePaged('groups', query);
  return [
    pageHeader('Groups', 'Lag counts the records that are not committed or acknowledged yet.'),
    groups.data?.incomplete && notice('warning', 'Groups may be missing.', 'A node does not answer; see the overview.'),
    card(
      'All groups',
      h(SearchBox),
      loaded(groups, (page) => pagedTable('Groups', COLUMNS, page, 'No consumer has joined a group yet.')),
    ),
  ];
}
