import { path } from '../../core/api.js';
import { usePaged } from '../../core/polling.js';
import { badge, card, loaded } from '../../widgets/blocks.js';
import { column, numberColumn, pagedTable } from '../../widgets/table.js';

const PARTITIONS = [
  column('Partition', (row) => row.partition),
  column('State', (row) => badge(row.state)),
  numberColumn('Leader', 'leader'),
  column('Copies on', (row) => row.replicas.join(', ')),
  column('In sync', (row) => row.in_sync.join(', ')),
  numberColumn('First offset', 'start'),
  numberColumn('End offset', 'end'),
];

export function PartitionsTab({ name, query }) {
  const partitions = usePaged(path`topics/${name}/partitions`, { page: query.page });
  return card(
    'Partitions',
    null,
    loaded(partitions, (page) => pagedTable('Partitions', PARTITIONS, page)),
  );
}
