import { path } from '../../core/api.js';
import { usePolling } from '../../core/polling.js';
import { changeQuery, withQuery } from '../../core/router.js';
import { h } from '../../core/view.js';
import { registerSchema } from './register.js';
import { schemaView } from './text.js';
import { versionLink } from './users.js';
import { badge, button, card, linkTo, loaded, notice, pageHeader, primaryButton } from '../../widgets/blocks.js';
import { SearchBox, column, pageOf, pagedTable, proseColumn } from '../../widgets/table.js';

function LatestVersion({ subject }) {
  const { data, error } = usePolling(path`subjects/${subject}/versions/latest`, 0);
  if (!data) return h('span.muted', null, error?.message ?? '…');
  return [badge(data.schemaType ?? 'AVRO'), ` version ${data.version} · id ${data.id}`];
}

function Mode({ subject }) {
  const mode = usePolling(path`config/${subject}?defaultToGlobal=true`, 0).data?.compatibilityLevel;
  return mode ? badge(mode) : '–';
}

const COLUMNS = [
  proseColumn('Subject', ({ subject }) => linkTo('schemas', subject)),
  column('Latest', ({ subject, deleted }) => (deleted ? badge('deleted') : h(LatestVersion, { subject }))),
  column('Compatibility mode', ({ subject, deleted }) => (deleted ? '–' : h(Mode, { subject }))),
];

function idForm(id) {
  function onSubmit(event) {
    event.preventDefault();
    changeQuery({ id: event.target.elements.schema.value });
  }
  const input = { name: 'schema', type: 'number', min: 1, 'aria-label': 'Schema id', placeholder: 'Schema id' };
  return h('form.row', { onSubmit }, h('input.short', { ...input, key: id, defaultValue: id }), h('button', null, 'Find'));
}

/** The schema that a record names by its id, with the versions that have it. */
function SchemaById({ id, exists }) {
  const schema = usePolling(exists && path`schemas/ids/${id}`, 0);
  const all = usePolling(schema.data && path`schemas/ids/${id}/versions?deleted=true`, 0).data ?? [];
  const live = usePolling(schema.data && path`schemas/ids/${id}/versions`, 0).data ?? all;
  if (!exists || schema.error?.status === 404) return notice('warning', `No schema has the id ${id}.`);
  const isLive = (one) => live.some(({ subject, version }) => subject === one.subject && version === one.version);
  return card(
    `Schema id ${id}`,
    schema.data && badge(schema.data.schemaType ?? 'AVRO'),
    loaded(schema, (found) =>
      h(
        'div.padded.stack',
        null,
        all.map((one) => h('p', null, versionLink(one), ' ', !isLive(one) && badge('deleted'))),
        schemaView(found),
      ),
    ),
  );
}

export function SchemasPage({ overview, query }) {
  // Asking the registry would create its topic.
  const exists = overview.data?.has_schemas;
  const withDeleted = query.deleted === 'true';
  const listed = usePolling(exists && 'subjects', 15_000);
  const deleted = usePolling(exists && withDeleted && withQuery('subjects', { deletedOnly: true }), 15_000).data ?? [];
  const mode = usePolling(exists && 'config', 0).data?.compatibilityLevel;
  const subjects = exists ? listed : { ...overview, data: overview.data && [] };
  const toggle = button('Show deleted', () => changeQuery({ deleted: !withDeleted || null, page: null }), {
    'aria-pressed': withDeleted,
  });
  function list(names) {
    const live = new Set(names);
    const rows = [...new Set([...names, ...deleted])].sort().map((subject) => ({ subject, deleted: !live.has(subject) }));
    return pagedTable('Subjects', COLUMNS, pageOf(rows, (row) => row.subject), 'No schema is registered yet.');
  }
  return [
    pageHeader(
      'Schemas',
      mode ? ['The default compatibility mode is ', badge(mode)] : 'Avro, JSON Schema and Protobuf.',
      idForm(query.id),
      primaryButton('Register schema', () => registerSchema({})),
    ),
    query.id && overview.data && h(SchemaById, { id: query.id, exists }),
    card('All subjects', [h(SearchBox), toggle], loaded(subjects, list)),
  ];
}
