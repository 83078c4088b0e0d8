import { consoleApi } from '../../core/api.js';
import { formatBytes, formatCount, formatShort } from '../../core/format.js';
import { usePolling } from '../../core/polling.js';
import { h } from '../../core/view.js';
import { card, linkTo, loaded, notice, pageHeader } from '../../widgets/blocks.js';
import { column, numberColumn, pagedTable, pageOf, proseColumn, SearchBox, table } from '../../widgets/table.js';

const INTERVAL_MS = 5000;
const rate = (title, name, format) => ({ ...column(title, (row) => format(row.per_second[name])), kind: 'number' });

const CLIENTS = [
  proseColumn('Client', (row) => (row.pushes && row.client_id ? linkTo('clients', row.client_id) : row.client_id || '–')),
  column('User', (row) => row.user),
  column('Port', (row) => row.port),
  rate('In/s', 'bytes_in', (bytes) => formatBytes(Math.round(bytes))),
  rate('Out/s', 'bytes_out', (bytes) => formatBytes(Math.round(bytes))),
  rate('Requests/s', 'requests', formatShort),
  rate('Errors/s', 'errors', formatShort),
  rate('Throttled', 'throttled_ms', (ms) => `${formatCount(Math.round(ms))} ms/s`),
  proseColumn('From', (row) => [row.addresses.join(', ') || '–', h('br'), h('small', null, row.software.join(', '))]),
];

const VALUES = [
  proseColumn('Metric', (row) => row.name),
  proseColumn('Attributes', (row) => row.attributes),
  numberColumn('Value', 'value', formatShort),
  column('Instance', (row) => row.instance),
];

const silence = ({ silent_nodes: nodes }) =>
  nodes.length > 0 && notice('warning', 'The figures are partial.', `These nodes do not tell theirs: ${nodes.join(', ')}.`);

export function ClientsPage() {
  return [
    pageHeader('Clients', 'Who has made the load of the last minute, the heaviest first.'),
    loaded(usePolling(consoleApi('clients'), INTERVAL_MS), (answer) => {
      const page = pageOf(answer.data, (row) => `${row.user} ${row.client_id} ${row.addresses}`);
      return [silence(answer), card('Clients', h(SearchBox), pagedTable('Clients', CLIENTS, page, 'No client has called.'))];
    }),
  ];
}

export function ClientPage({ name }) {
  return [
    pageHeader(name, 'Its load, and the metrics that it has pushed.'),
    loaded(usePolling(consoleApi('clients', { client_id: name }), INTERVAL_MS), (answer) => {
      const own = answer.data.filter((row) => row.client_id === name);
      const values = answer.pushed
        .flatMap((push) => push.values.map((value) => ({ ...value, instance: push.instance_id })))
        .sort((one, other) => one.name.localeCompare(other.name));
      const page = pageOf(values, (row) => `${row.name} ${row.attributes}`);
      return [
        silence(answer),
        card('Load', null, table('Load', CLIENTS, own, 'It has not called lately.')),
        card('Metrics', h(SearchBox), pagedTable('Metrics', VALUES, page, 'It has pushed no metrics lately.')),
      ];
    }),
  ];
}
