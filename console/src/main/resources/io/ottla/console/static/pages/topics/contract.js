import { consoleApi, path, request } from '../../core/api.js';
import { formatCount, formatTime } from '../../core/format.js';
import { topicApi } from './changes.js';
import { card, notice } from '../../widgets/blocks.js';
import { confirmChange } from '../../widgets/dialog.js';
import { column, pageOf, pagedTable, proseColumn } from '../../widgets/table.js';

const RECENT_MS = 5 * 60_000;
const CAUSES = {
  no_schema: 'No schema',
  unknown_schema: 'Unknown schema',
  wrong_subject: 'Wrong subject',
  old_version: 'Old version',
  content: 'Wrong content',
  uncheckable: 'Cannot be checked',
  undecided: 'Undecided batches',
};
const COLUMNS = [
  column('Cause', (row) => CAUSES[row.cause] ?? row.cause),
  column('Outcome', (row) => (row.refused ? 'refused' : 'stored')),
  column('Count', (row) => formatCount(row.records)),
  column('Last', (row) => formatTime(row.last_ms)),
  proseColumn('Last clients', (row) => row.clients.join(', ')),
  proseColumn('Last reason', (row) => row.reason),
];

const SETTINGS = {
  keys: 'confluent.key.schema.validation',
  values: 'confluent.value.schema.validation',
  content: 'ottla.schema.validation.content',
  json: 'ottla.schema.validation.json.subject',
  mode: 'ottla.schema.validation.mode',
};
const SWITCH = { options: { '': 'no', true: 'yes' } };

export const settingsApi = (topic) => consoleApi(path`topics/${topic}/settings`);

/** The contract in a topic's settings. What is off is empty. */
export function contractOf({ data }) {
  const valueOf = (name) => data.find((row) => row.name === name)?.value?.replace(/^(false|refuse)$/, '') ?? '';
  return Object.fromEntries(Object.entries(SETTINGS).map(([part, name]) => [part, valueOf(name)]));
}

export function contractFigure(contract) {
  if (!contract) return '–';
  const { keys, values, content, json, mode } = contract;
  const checked = [keys && 'keys', (values || (content && !keys && !json)) && 'values', json && 'plain JSON'].filter(Boolean);
  return checked.length === 0 ? 'none' : checked.join(', ') + (mode ? ' (only counted)' : '');
}

export function changeContract(topic) {
  confirmChange({
    title: `The contract of ${topic}`,
    effect: 'Applies to new records at once. Count wrong records before you refuse them.',
    verb: 'Change',
    edits: settingsApi(topic),
    initial: contractOf,
    fields: (field) => [
      field('keys', 'Keys must name a schema', SWITCH),
      field('values', 'Values must name a schema', SWITCH),
      field('content', 'They must also fit it', SWITCH),
      field('json', 'Subject of plain JSON values', { placeholder: 'None' }),
      field('mode', 'Wrong records', { options: { '': 'are refused', count: 'are stored and counted' } }),
    ],
    async run(values, _, first) {
      const data = Object.entries(SETTINGS)
        .filter(([part]) => values[part] !== first[part])
        .map(([part, name]) => (values[part].trim() ? { name, value: values[part].trim() } : { name, operation: 'DELETE' }));
      if (data.length === 0) return 'Nothing was changed.';
      await request('POST', topicApi(topic, '/configs:alter'), { data });
    },
  });
}

/** Says that the contract has refused records lately, whichever tab is open. */
export function contractNotice(violations) {
  const last = violations.find((row) => row.refused && Date.now() - row.last_ms < RECENT_MS);
  return last && notice('warning', `The contract refuses records of ${last.clients[0] || 'a client'}.`, last.reason);
}

export const contractCard = (violations) =>
  card(
    'Violations since the brokers started',
    null,
    pagedTable(
      'Violations',
      COLUMNS,
      pageOf(violations, (row) => row.cause),
    ),
  );
