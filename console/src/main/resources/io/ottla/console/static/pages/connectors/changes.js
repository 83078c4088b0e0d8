import { path, request } from '../../core/api.js';
import { requireJson } from '../../core/format.js';
import { usePolling } from '../../core/polling.js';
import { navigate } from '../../core/router.js';
import { h } from '../../core/view.js';
import { parseConnector } from './files.js';
import { button, dangerButton, loaded } from '../../widgets/blocks.js';
import { confirmChange } from '../../widgets/dialog.js';
import { menu } from '../../widgets/menu.js';
import { proseColumn, table } from '../../widgets/table.js';

const COMMANDS = [
  ['Pause', 'PUT', '/pause', 'Its tasks stay assigned and move no records until you resume it.'],
  ['Resume', 'PUT', '/resume', 'Its tasks continue from their committed offsets.'],
  ['Stop', 'PUT', '/stop', 'Its tasks shut down. Its settings and offsets stay.'],
  [
    'Restart',
    'POST',
    '/restart?includeTasks=true',
    'Restarts the connector and all its tasks. Uncommitted records may be repeated.',
  ],
  ['Restart failed', 'POST', '/restart?includeTasks=true&onlyFailed=true', 'Restarts only what has failed.'],
];

const DECLARED = [
  proseColumn('Setting', (row) => h('code', null, row.name)),
  proseColumn('Default', (row) => (row.required ? 'required' : row.default_value)),
  proseColumn('Meaning', (row) => h('small', null, row.documentation)),
];

export const connectorApi = (name, rest = '') => path`connectors/${name}` + rest;

/** Whether a command would change anything. */
function applies(verb, { connector, tasks }) {
  const units = [connector, ...tasks];
  const rests = units.some(({ state }) => state === 'PAUSED' || state === 'STOPPED');
  if (verb === 'Resume') return rests;
  if (verb === 'Pause') return !rests;
  if (verb === 'Restart failed') return units.some(({ state }) => state === 'FAILED');
  return connector.state !== 'STOPPED';
}

export function connectorButtons(name, status) {
  const remove = () =>
    confirmChange({
      title: `Delete ${name}`,
      effect: 'Stops the connector. Its settings will be lost, with their passwords. Its offsets and topics stay.',
      verb: 'Delete',
      danger: true,
      lost: name,
      run: () => request('DELETE', connectorApi(name)).then(() => navigate('connectors')),
    });
  const command = ([verb, method, rest, effect]) =>
    button(verb, () =>
      confirmChange({ title: `${verb}: ${name}`, effect, verb, run: () => request(method, connectorApi(name, rest)) }),
    );
  return [
    COMMANDS.filter(([verb]) => applies(verb, status)).map(command),
    menu(dangerButton('Delete connector', remove)),
  ];
}

function PluginField({ field }) {
  return loaded(usePolling('connector-plugins', 0), (plugins) =>
    field('plugin', 'Plugin', {
      options: ['', ...new Set(plugins.map((plugin) => plugin.class))],
      hint: 'The connectors that are installed on this node.',
    }),
  );
}

function PluginSettings({ plugin }) {
  return loaded(usePolling(path`connector-plugins/${plugin}/config`, 0), (declared) =>
    h('details', null, h('summary', null, "The plugin's settings"), table("The plugin's settings", DECLARED, declared)),
  );
}

export function createConnector() {
  confirmChange({
    title: 'Create a connector',
    effect: 'Validates the settings and starts the connector.',
    verb: 'Create',
    initial: { settings: 'tasks.max=1\n' },
    fields: (field, { plugin }) => [
      field('name', 'Name'),
      h(PluginField, { field }),
      plugin && h(PluginSettings, { plugin }),
      field('settings', 'Settings', {
        rows: 8,
        code: 'settings',
        hint: 'Properties or JSON, as ottla connect create takes them. They may name the connector and its class.',
      }),
    ],
    async run(values) {
      const config = parseConnector(values.settings);
      const name = values.name || config.name;
      const plugin = values.plugin || config['connector.class'];
      if (!name) throw new Error('Give the connector a name.');
      if (!plugin) throw new Error('Choose a plugin, or set connector.class.');
      await request('POST', 'connectors', { name, config: { ...config, name, 'connector.class': plugin } });
      navigate('connectors', { name });
    },
  });
}

export function alterConnectorOffsets(name) {
  confirmChange({
    title: `Change the offsets of ${name}`,
    effect: 'The connector must be stopped. It continues from these offsets when resumed.',
    verb: 'Change',
    danger: true,
    edits: connectorApi(name, '/offsets'),
    initial: (current) => ({ offsets: JSON.stringify(current, null, 2) }),
    fields: (field) => field('offsets', 'Offsets', { rows: 14, code: 'json' }),
    run: ({ offsets }) => request('PATCH', connectorApi(name, '/offsets'), requireJson(offsets, 'Offsets')),
  });
}

export function resetConnectorOffsets(name) {
  confirmChange({
    title: `Reset the offsets of ${name}`,
    effect: 'The connector must be stopped. Its offsets will be lost: it starts over, and may repeat all records.',
    verb: 'Reset',
    danger: true,
    lost: name,
    run: () => request('DELETE', connectorApi(name, '/offsets')),
  });
}
