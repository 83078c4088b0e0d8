import { path } from '../../core/api.js';
import { usePolling } from '../../core/polling.js';
import { h } from '../../core/view.js';
import { registerSchema } from './register.js';
import { badge, card, linkTo, loaded, pageHeader, primaryButton } from '../../widgets/blocks.js';
import { SearchBox, column, pageOf, pagedTable, proseColumn } from '../../widgets/table.js';

function LatestVersion({ subject }) {
  const { data, error } = usePolling(path`subjects/${subject}/versions/latest`, 0);
  if (!data) return h('span.muted', null, error?.message ?? '…');
  return [badge(data.schemaType ?? 'AVRO'), ` version ${data.version} · id ${data.id}`];
}

const COLUMNS = [
  proseColumn('Subject', (subject) => linkTo('schemas', subject)),
  column('Latest', (subject) => h(LatestVersion, { subject })),
];

export function SchemasPage({ overview }) {
  // Asking the registry would create its topic.
  const exists = overview.data?.has_schemas;
  const listed = usePolling(exists && 'subjects', 15_000);
  const subjects = exists ? listed : { ...overview, data: overview.data && [] };
  return [
    pageHeader(
      'Schemas',
      'Avro, JSON Schema and Protobuf.',
      primaryButton('Register schema', () => registerSchema({})),
    ),
    card(
      'All subjects',
      h(SearchBox),
      loaded(subjects, (all) => pagedTable('Subjects', COLUMNS, pageOf(all, String), 'No schema is registered yet.')),
    ),
  ];
}
