import { formatDuration, formatSum } from '../../core/format.js';
import { usePolling, useRight } from '../../core/polling.js';
import { h } from '../../core/view.js';
import { alterConnectorOffsets, connectorApi, connectorButtons, resetConnectorOffsets } from './changes.js';
import { connectorBadge, lagText, stallText, unitBadge } from './list.js';
import { SettingsCard } from './settings.js';
import { button, card, codeBlock, dangerButton, figures, loaded, pageHeader, tabs } from '../../widgets/blocks.js';
import { jsonView } from '../../widgets/json.js';
import { column, numberColumn, proseColumn, table } from '../../widgets/table.js';

const SLOW_CALL_MS = 5000;

function reason(unit) {
  const { trace, last_error: error, plugin_call: call, plugin_call_ms: callMs } = unit;
  const stall = stallText(unit);
  if (trace) return h('details', null, h('summary', null, stall ?? error ?? trace.split('\n')[0]), codeBlock(trace));
  if (stall) return stall;
  if (call === 'lease') return `The task has waited for its lease for ${formatDuration(callMs)}.`;
  if (callMs > SLOW_CALL_MS) return `The plugin has been in ${call ?? 'one call'} for ${formatDuration(callMs)}.`;
  return error && `Last error: ${error}`;
}

const UNITS = [
  column('Task', (unit) => unit.id ?? 'Connector'),
  column('State', unitBadge),
  column('Worker', (unit) => unit.worker_id),
  numberColumn('Lag', 'lag', (lag) => lagText([{ lag }])),
  numberColumn('Since last record', 'last_record_age_ms', formatDuration),
  numberColumn('Restarts', 'restarts'),
  proseColumn('Reason', reason),
];

function JsonCard({ title, url, tools }) {
  const result = usePolling(url, 5000);
  return card(
    title,
    result.data && tools,
    loaded(result, (data) => h('div.padded', null, jsonView(JSON.stringify(data)))),
  );
}

export function ConnectorPage({ name }) {
  const status = usePolling(connectorApi(name, '/status?progress=true'));
  const mayAlter = useRight('ALTER');
  const tools = mayAlter && [
    button('Change', () => alterConnectorOffsets(name)),
    dangerButton('Reset', () => resetConnectorOffsets(name)),
  ];
  return [
    pageHeader(name, 'Connector', mayAlter && status.data && connectorButtons(name, status.data)),
    loaded(status, ({ connector, tasks, type }) => [
      figures({
        State: connectorBadge(status.data),
        Type: type,
        Records: formatSum(tasks.map((task) => task.records)),
        Lag: lagText(tasks),
      }),
      tabs({
        Tasks: () => card('Tasks', null, table('Tasks', UNITS, [connector, ...tasks])),
        Settings: () => h(SettingsCard, { name }),
        Offsets: () => h(JsonCard, { title: 'Offsets', url: connectorApi(name, '/offsets'), tools }),
      }),
    ]),
  ];
}
