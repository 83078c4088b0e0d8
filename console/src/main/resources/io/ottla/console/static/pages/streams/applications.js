import { path, request } from '../../core/api.js';
import { formatCount, formatTime } from '../../core/format.js';
import { usePolling, useRight } from '../../core/polling.js';
import { changeQuery, navigate, withQuery } from '../../core/router.js';
import { h } from '../../core/view.js';
import { topologyCard } from './topology.js';
import { badge, card, dangerButton, figures, linkTo, loaded, notice, pageHeader, tabs } from '../../widgets/blocks.js';
import { confirmChange } from '../../widgets/dialog.js';
import { querySelect, useForm } from '../../widgets/form.js';
import { SearchBox, column, numberColumn, pageOf, pagedTable, proseColumn, table } from '../../widgets/table.js';

const STATUS = [
  column('State', (row) => badge(row.state)),
  numberColumn('Lag', 'lag'),
  numberColumn('Restarts', 'restarts'),
  proseColumn('Reason', (row) => row.reason || row.last_error),
];
const APPLICATIONS = [proseColumn('Name', (row) => linkTo('streams', row.id)), ...STATUS];
const INSTANCES = [
  column('Node', (row) => row.node),
  numberColumn('Tasks', 'tasks', (tasks) => tasks.length),
  ...STATUS,
];
const ENTRIES = [
  proseColumn('Key', (row) => h('code', null, JSON.stringify(row.key))),
  proseColumn('Value', (row) => h('code', null, JSON.stringify(row.value))),
  column('Window', (row) => formatTime(row.window?.start)),
];

const applicationApi = (name) => path`streams/applications/${name}`;
const gaps = ({ unreachable }) => unreachable.map((reason) => notice('warning', 'Instances may be missing.', reason));

export function StreamsPage() {
  const result = usePolling('streams/applications', 5000);
  return [
    pageHeader('Streams', 'Stream applications that run beside the nodes.'),
    card(
      'All applications',
      h(SearchBox),
      loaded(result, (data) => [
        gaps(data),
        pagedTable(
          'Applications',
          APPLICATIONS,
          pageOf(data.applications, (row) => row.id),
          'No application runs. Start one with ottla streams run.',
        ),
      ]),
    ),
  ];
}

function StoresTab({ name, stores, query: { store = stores[0], key } }) {
  const result = usePolling(
    store && withQuery(applicationApi(name) + path`/stores/${store}`, { key, limit: 50 }),
    5000,
  );
  const { field, submit } = useForm({ key });
  if (!store) return notice(null, 'The application has no stores.');
  return card(
    'First 50 entries',
    querySelect('Store', 'store', store, stores),
    h('form.toolbar', { onSubmit: submit(changeQuery) }, field('key', 'Key equals'), h('button', null, 'Search')),
    loaded(result, ({ entries, stale, unreachable = [] }) => [
      stale && gaps({ unreachable }),
      stale && notice('warning', 'Some entries come from a standby replica that may be behind.'),
      table('Entries', ENTRIES, entries),
    ]),
  );
}

export function ApplicationPage({ name, query }) {
  const result = usePolling(applicationApi(name));
  const mayStop = useRight('DELETE', { group: name });
  const stop = () =>
    confirmChange({
      title: `Stop ${name}`,
      effect: 'Stops all its instances. State and offsets stay. Only the command line can start it again.',
      verb: 'Stop',
      danger: true,
      async run() {
        const { unreachable } = await request('DELETE', applicationApi(name));
        if (unreachable.length > 0)
          throw new Error(`Those that answered are stopping, but instances may still run: ${unreachable.join(', ')}.`);
        navigate('streams');
      },
    });
  return [
    pageHeader(name, 'Stream application', mayStop && result.data && dangerButton('Stop', stop)),
    loaded(result, (data) => [
      gaps(data),
      data.reason && notice('warning', data.reason),
      figures({
        State: badge(data.state),
        Lag: formatCount(data.lag),
        Restarts: data.restarts,
        Instances: data.instances.length,
      }),
      tabs({
        Topology: () => data.topology.map(topologyCard),
        Instances: () => card('Instances', null, table('Instances', INSTANCES, data.instances)),
        Stores: () => h(StoresTab, { name, query, stores: data.stores }),
      }),
    ]),
  ];
}
