import { consoleApi } from '../../core/api.js';
import { formatBytes, formatCount } from '../../core/format.js';
import { usePolling } from '../../core/polling.js';
import { h } from '../../core/view.js';
import { card, loaded, primaryButton } from '../../widgets/blocks.js';
import { confirmChange } from '../../widgets/dialog.js';
import { column, pagedTable, pageOf, proseColumn, SearchBox } from '../../widgets/table.js';
import { post, rowButton, withActions } from './actions.js';

const TYPES = { user: 'User', 'client-id': 'Client id', ip: 'IP address' };
const OF_CLIENTS = {
  producer_byte_rate: 'Produced bytes a second',
  consumer_byte_rate: 'Consumed bytes a second',
  request_percentage: "Percent of a thread's time",
  controller_mutation_rate: 'Partitions created or deleted a second',
};
const OF_ADDRESSES = { connection_creation_rate: 'New connections a second' };
const VALUE = { required: true, hint: 'Bytes may have a unit, such as 10MiB.' };
const EFFECT = 'Each node enforces it separately, also on open connections.';

const describe = (entity) =>
  Object.keys(TYPES)
    .filter((type) => type in entity)
    .map((type) => (entity[type] === null ? `${TYPES[type]} (default)` : `${TYPES[type]} ${entity[type]}`))
    .join(', ');
const label = (row) => `${row.quota} of ${describe(row.entity)}`;

const QUOTAS = [
  proseColumn('For', (row) => describe(row.entity)),
  proseColumn('Quota', (row) => OF_CLIENTS[row.quota] ?? OF_ADDRESSES[row.quota] ?? row.quota),
  column('Value', ({ quota, value }) => (quota.endsWith('_byte_rate') ? formatBytes : formatCount)(Number(value))),
];

function addQuota() {
  const quotasOf = (types) => (types === 'ip' ? OF_ADDRESSES : OF_CLIENTS);
  const chosen = ({ types, quota }) => (quota in quotasOf(types) ? quota : Object.keys(quotasOf(types))[0]);
  confirmChange({
    title: 'Set a quota',
    effect: EFFECT,
    verb: 'Set',
    initial: { types: 'user' },
    fields: (field, values) => [
      field('types', 'For', { options: { ...TYPES, 'user client-id': 'User with client id' } }),
      values.types
        .split(' ')
        .map((type) => field(type, TYPES[type], { placeholder: 'Default: each one without a quota of its own' })),
      field('quota', 'Quota', { options: quotasOf(values.types), value: chosen(values) }),
      field('value', 'Value', VALUE),
    ],
    run(values) {
      const entity = Object.fromEntries(values.types.split(' ').map((type) => [type, values[type]?.trim() || null]));
      if (entity.user) entity.user = entity.user.replace(/^User:/, '');
      return post('quotas', { entity, quota: chosen(values), value: values.value });
    },
  });
}

function changeQuota(row) {
  confirmChange({
    title: `Change ${label(row)}`,
    effect: EFFECT,
    verb: 'Change',
    initial: { value: String(row.value) },
    fields: (field) => field('value', 'Value', VALUE),
    run: ({ value }) => post('quotas', { ...row, value }),
  });
}

function deleteQuota(row) {
  confirmChange({
    title: `Delete ${label(row)}`,
    effect: 'The next matching quota applies, or none.',
    verb: 'Delete',
    danger: true,
    run: () => post('quotas', { ...row, value: null }),
  });
}

export function QuotasTab() {
  const result = usePolling(consoleApi('quotas'), 10_000);
  const editable = result.data?.editable;
  const columns = withActions(QUOTAS, editable, (row) => [
    rowButton('Change', label(row), () => changeQuota(row)),
    rowButton('Delete', label(row), () => deleteQuota(row)),
  ]);
  return card(
    'Quotas',
    [h(SearchBox), editable && primaryButton('Set quota', addQuota)],
    loaded(result, ({ data }) => pagedTable('Quotas', columns, pageOf(data, label), 'There is no quota.')),
  );
}
