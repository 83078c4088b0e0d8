import { consoleApi } from '../../core/api.js';
import { usePolling } from '../../core/polling.js';
import { h } from '../../core/view.js';
import { badge, button, card, loaded, notice } from '../../widgets/blocks.js';
import { confirmChange, showResult } from '../../widgets/dialog.js';
import { lossNotice } from '../../widgets/retention.js';
import { column, pagedTable, pageOf, proseColumn, SearchBox } from '../../widgets/table.js';
import { post, rowButton, withActions } from './actions.js';

const SOURCES = ['node', 'cluster', 'file', 'default'];
const LEVELS = ['ERROR', 'WARN', 'INFO', 'DEBUG', 'TRACE'];
const UNITS = 'Times and sizes may have units, such as 7d or 1GiB.';

const loss = ({ name = '', value }) => lossNotice(name, value, 'every topic without a value of its own');

const isHidden = (row) => row.secret && row.source !== 'default';
const SETTINGS = [
  proseColumn('Setting', (row) => h('code', { title: row.documentation }, row.name)),
  proseColumn('Value', (row) => (isHidden(row) ? h('span.muted', null, 'Hidden') : h('code', null, row.value))),
  column('Source', (row) => (row.source === 'default' ? h('span.muted', null, 'default') : badge(row.source))),
];

/** Without a row, the user names the setting. */
function change(node, row) {
  confirmChange({
    title: row ? `Change ${row.name}` : 'Set a value',
    effect: "Applies at once, and outlasts restarts. A node's own value overrides the cluster's, and both its file.",
    verb: 'Change',
    initial: {
      name: row?.name,
      value: row?.value ?? '',
      scope: node && row?.source !== 'cluster' ? 'node' : 'cluster',
    },
    lost: (values) => loss(values) && values.name,
    fields: (field, { name = '', value }) => [
      !row && field('name', 'Setting', { required: true }),
      field('value', 'Value', {
        type: row?.secret || /password|secret/.test(name) ? 'password' : 'text',
        required: row?.secret,
        autocomplete: 'off',
        hint: `${row?.documentation ?? ''} ${UNITS}`,
      }),
      node && field('scope', 'For', { options: { node: `Node ${node}`, cluster: 'All nodes' } }),
      loss({ name, value }),
    ],
    async run({ name, value, scope }) {
      const owner = scope === 'node' ? Number(node) : null;
      const { warnings } = await post('settings', { node: owner, name: name.trim(), value });
      if (warnings) showResult('The setting is stored', notice('warning', warnings.join(' ')));
    },
  });
}

function unset(node, { name, source }) {
  confirmChange({
    title: `Unset ${name}`,
    effect:
      source === 'node'
        ? `Node ${node} then uses the value of the cluster, of its file or the default.`
        : 'Each node without a value of its own then uses that of its file, or the default.',
    verb: 'Unset',
    lost: loss({ name }) && name,
    fields: () => loss({ name }),
    run: () => post('settings', { node: source === 'node' ? Number(node) : null, name, value: null }),
  });
}

const bySource = (row) => SOURCES.indexOf(row.source);
const ownLoggersFirst = ({ name }) => (name === 'root' ? 0 : name.startsWith('io.ottla') ? 1 : 2);

function settingsTable(label, columns, rows, rank, empty) {
  const sorted = rows.toSorted((one, other) => rank(one) - rank(other));
  const page = pageOf(sorted, (row) => row.name);
  return pagedTable(label, columns, page, empty);
}

/** The settings of a node, with those that were set first. Without a node, the values for the whole cluster. */
export function SettingsCard({ node }) {
  const result = usePolling(consoleApi('settings', { node }), 5000);
  const editable = result.data?.editable;
  const columns = withActions(SETTINGS, editable, (row) => {
    const dynamic = row.source === 'node' || row.source === 'cluster';
    if (row.read_only && !dynamic) return h('small', null, 'Needs a restart');
    return [
      dynamic && rowButton('Unset', row.name, () => unset(node, row)),
      rowButton('Change', row.name, () => change(node, row)),
    ];
  });
  return card(
    node ? 'Settings' : 'Settings of all nodes',
    [h(SearchBox), editable && button('Set a value', () => change(node))],
    loaded(result, ({ data }) => settingsTable('Settings', columns, data, bySource, 'No value is set for all nodes.')),
  );
}

function changeLevel(node, { name, value }) {
  confirmChange({
    title: `Change the log level of ${name}`,
    effect: `Applies to node ${node} until it restarts.`,
    verb: 'Change',
    initial: { value },
    fields: (field) => field('value', 'Log level', { options: LEVELS }),
    run: (values) => post('settings', { node: Number(node), loggers: true, name, value: values.value }),
  });
}

export function LogLevelsCard({ node }) {
  const result = usePolling(consoleApi('settings', { node, loggers: true }), 5000);
  const columns = withActions(
    [proseColumn('Logger', (row) => h('code', null, row.name)), column('Log level', (row) => row.value)],
    result.data?.editable,
    (row) => rowButton('Change', row.name, () => changeLevel(node, row)),
  );
  return card(
    'Log levels',
    h(SearchBox),
    loaded(result, ({ data }) => settingsTable('Log levels', columns, data, ownLoggersFirst)),
  );
}
