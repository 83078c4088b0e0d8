import { path } from '../../core/api.js';
import { usePaged, useRight } from '../../core/polling.js';
import { h } from '../../core/view.js';
import { badge, button, card, loaded } from '../../widgets/blocks.js';
import { column, numberColumn, pagedTable } from '../../widgets/table.js';
import { rowButton, withActions } from '../cluster/actions.js';
import { electPreferred, electUnclean } from '../cluster/elections.js';
import { moveReplicas, RunningMoves } from '../cluster/moves.js';

const PARTITIONS = [
  column('Partition', (row) => row.partition),
  column('State', (row) => badge(row.state)),
  numberColumn('Leader', 'leader'),
  column('Replicas on', (row) => row.replicas.join(', ')),
  column('In sync', (row) => row.in_sync.join(', ')),
  numberColumn('First offset', 'start'),
  numberColumn('End offset', 'end'),
];

export function PartitionsTab({ name, query }) {
  const partitions = usePaged(path`topics/${name}/partitions`, { page: query.page });
  const mayAlter = useRight('ALTER');
  const leaderless = (row) => row.leader == null || row.leader < 0;
  const columns = withActions(
    PARTITIONS,
    mayAlter && partitions.data?.data.some(leaderless),
    (row) =>
      leaderless(row) && rowButton('Force a leader', `for ${row.partition}`, () => electUnclean(name, row.partition)),
  );
  return [
    h(RunningMoves, { topic: name, mayAlter }),
    card(
      'Partitions',
      mayAlter && [
        button('Elect leaders', () => electPreferred(name)),
        button('Move replicas', () => moveReplicas(name)),
      ],
      loaded(partitions, (page) => pagedTable('Partitions', columns, page)),
    ),
  ];
}
