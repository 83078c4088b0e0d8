import { path, request } from '../../core/api.js';
import { usePolling } from '../../core/polling.js';
import { h, useState } from '../../core/view.js';
import { connectorApi } from './changes.js';
import { parseConnector } from './files.js';
import { button, card, loaded } from '../../widgets/blocks.js';
import { confirmChange } from '../../widgets/dialog.js';
import { jsonView } from '../../widgets/json.js';

const MASK = '••••••••';
const SECRET_NAME =
  /passw|passphrase|pwd|secret|token|credential|jaas|user\.info|authorization|(api|access|account|private|keystore|license)[._-]?key/i;
const SECRET_VALUE = /:\/\/[^/\s]*:[^/\s]*@|(password|pwd|secret|token|key)"?\s*[=:]|PRIVATE KEY|\b(Bearer|Basic) /i;
const REFERENCE = /^\$\{[^}]*\}$/;

/** The settings with a mask for each secret. `declared` are the plugin's definitions. A reference to a provider is no secret. */
export function masked(config, declared = []) {
  const passwords = new Set(declared.filter(({ type }) => type === 'PASSWORD').map(({ name }) => name));
  const isSecret = (name, value) =>
    value && !REFERENCE.test(value) && (passwords.has(name) || SECRET_NAME.test(name) || SECRET_VALUE.test(value));
  return Object.fromEntries(
    Object.entries(config).map(([name, value]) => [name, isSecret(name, value) ? MASK : value]),
  );
}

/** Only what the user has changed, with null for a removal. A mask that was left alone is not sent, so its secret stays. */
export function patchOf(shown, edited) {
  if ((edited.name ?? shown.name) !== shown.name) throw new Error('The name of a connector cannot change.');
  const changed = Object.entries(edited).filter(([name, value]) => value !== shown[name]);
  const hidden = changed.find(([, value]) => value.includes(MASK[0].repeat(2)));
  if (hidden) throw new Error(`Type the whole value of ${hidden[0]}; it still has a part of the mask.`);
  const removed = Object.keys(shown).filter(
    (name) => name !== 'name' && !Object.hasOwn(edited, name) && shown[name] !== null,
  );
  return Object.fromEntries([...changed, ...removed.map((name) => [name, null])]);
}

function editSettings(name, show) {
  confirmChange({
    title: `Edit ${name}`,
    effect: 'Validates the settings and restarts the connector with them. A masked value stays as it is.',
    verb: 'Save',
    wide: true,
    edits: connectorApi(name, '/config'),
    initial: (config) => ({ settings: JSON.stringify(show(config), null, 2) }),
    fields: (field) => field('settings', 'Settings', { rows: 16, code: 'settings', hint: 'JSON or properties.' }),
    async run({ settings }, _, first) {
      if (!settings.trim()) throw new Error('A connector needs settings.');
      const patch = patchOf(JSON.parse(first.settings), parseConnector(settings));
      if (Object.keys(patch).length === 0) return 'Nothing was changed.';
      await request('PATCH', connectorApi(name, '/config'), patch);
      return `Changed ${Object.keys(patch).join(', ')}.`;
    },
  });
}

export function SettingsCard({ name }) {
  const result = usePolling(connectorApi(name, '/config'), 5000);
  const plugin = result.data?.['connector.class'];
  const declared = usePolling(plugin && path`connector-plugins/${plugin}/config`, 0);
  const [revealed, reveal] = useState(false);
  // Nothing is shown before the plugin has named its passwords, or has failed to.
  const known = result.data && (!plugin || declared.data || declared.error);
  const hidden = known && masked(result.data, declared.data);
  const shown = revealed ? result.data : hidden;
  return card(
    'Settings',
    known && [
      Object.values(hidden).includes(MASK) &&
        button(revealed ? 'Hide secrets' : 'Show secrets', () => reveal(!revealed)),
      button('Edit', () => editSettings(name, (config) => (revealed ? config : masked(config, declared.data)))),
    ],
    loaded({ ...result, data: shown }, (data) => h('div.padded', null, jsonView(JSON.stringify(data)))),
  );
}
