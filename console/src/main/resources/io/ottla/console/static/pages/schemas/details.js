import { h } from '../../core/view.js';
import { card, linkTo } from '../../widgets/blocks.js';
import { column, proseColumn, table } from '../../widgets/table.js';

const code = (text) => h('code', null, text);

const REFERENCES = [
  proseColumn('Name', (row) => code(row.name)),
  proseColumn('Subject', (row) => linkTo('schemas', row.subject)),
  column('Version', (row) => row.version),
];
const METADATA = [
  column('Kind', (row) => row.kind),
  proseColumn('Name', (row) => code(row.name)),
  proseColumn('Value', (row) => row.value),
];
const RULES = [
  proseColumn('Name', (row) => `${row.name}${row.disabled ? ' (disabled)' : ''}`),
  column('Phase', (row) => row.phase),
  column('Type', (row) => [row.type, row.kind, row.mode].filter(Boolean).join(' ')),
  proseColumn('Tags', (row) => row.tags?.join(', ')),
  proseColumn('Expression', (row) => row.expr && code(row.expr)),
];

const metadataRows = ({ properties, tags, sensitive }) => [
  ...Object.entries(properties ?? {}).map(([name, value]) => ({
    kind: 'property',
    name,
    value: sensitive?.includes(name) ? 'Hidden' : value,
  })),
  ...Object.entries(tags ?? {}).map(([name, list]) => ({ kind: 'tags', name, value: list.join(', ') })),
];

const ruleRows = (ruleSet) =>
  ['domain', 'encoding', 'migration'].flatMap((phase) =>
    (ruleSet[`${phase}Rules`] ?? []).map((rule) => ({ ...rule, phase })),
  );

const cardOf = (title, columns, rows) => rows.length > 0 && card(title, null, table(title, columns, rows));

/** What a version has besides its text. */
export const versionDetails = ({ references, metadata, ruleSet }) => [
  cardOf('References', REFERENCES, references ?? []),
  cardOf('Metadata', METADATA, metadataRows(metadata ?? {})),
  cardOf('Rules', RULES, ruleRows(ruleSet ?? {})),
];
