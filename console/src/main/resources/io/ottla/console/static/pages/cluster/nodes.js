import { formatBytes, formatCount } from '../../core/format.js';
import { useRight } from '../../core/polling.js';
import { pageUrl } from '../../core/router.js';
import { h } from '../../core/view.js';
import { badge, button, card, figures, loaded, notice, pageHeader, tabs } from '../../widgets/blocks.js';
import { column, numberColumn, table } from '../../widgets/table.js';
import { electPreferred } from './elections.js';
import { RunningMoves } from './moves.js';
import { LogLevelsCard, SettingsCard } from './settings.js';

const NO_NODES = 'Seeing the nodes needs DESCRIBE on the cluster.';
const state = (node) => [badge(node.state), node.controller && [' ', badge('controller')]];
const NODES = [
  column('Node', (node) => h('a', { href: pageUrl('nodes', { name: node.id }) }, `Node ${node.id}`)),
  column('State', state),
  column('Address', (node) => node.address),
  column('Version', (node) => node.version ?? '–'),
  numberColumn('Leaders', 'leaders'),
  numberColumn('Replicas', 'replicas'),
  numberColumn('Size', 'size_bytes', formatBytes),
];

export function NodesPage({ overview }) {
  const mayAlter = useRight('ALTER');
  return [
    pageHeader(
      'Nodes',
      'Their settings, and the replicas that move between them.',
      mayAlter && button('Elect leaders', () => electPreferred()),
    ),
    loaded(overview, ({ nodes }) => card('Nodes', null, table('Nodes', NODES, nodes, NO_NODES))),
    h(RunningMoves, { mayAlter }),
    h(SettingsCard),
  ];
}

export function NodePage({ name, overview }) {
  const node = overview.data?.nodes.find(({ id }) => String(id) === name);
  return [
    pageHeader(`Node ${name}`, node?.address),
    loaded(overview, ({ nodes }) =>
      node
        ? [
            figures({
              State: state(node),
              Leaders: formatCount(node.leaders),
              Replicas: formatCount(node.replicas),
              Size: formatBytes(node.size_bytes),
              'Free on disk': formatBytes(node.disk_total_bytes ? node.disk_free_bytes : null),
              'Repairs since its start': formatCount(node.repairs),
            }),
            tabs({
              Settings: () => h(SettingsCard, { node: name }),
              'Log levels': () => h(LogLevelsCard, { node: name }),
            }),
          ]
        : notice('warning', nodes.length ? `There is no node ${name}.` : NO_NODES),
    ),
  ];
}
