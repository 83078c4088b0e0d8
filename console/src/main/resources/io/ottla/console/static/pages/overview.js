import { consoleApi, session } from '../core/api.js';
import { formatBytes, formatCount, formatShort, formatSum, formatTime } from '../core/format.js';
import { usePolling } from '../core/polling.js';
import { pageUrl } from '../core/router.js';
import { h } from '../core/view.js';
import { lagColumn } from './groups/lag.js';
import { backupFigure, keyNotice } from './topics/storage.js';
import { badge, card, figures, linkTo, loaded, notice, pageHeader } from '../widgets/blocks.js';
import { Plot } from '../widgets/plot.js';
import { column, numberColumn, proseColumn, table } from '../widgets/table.js';

const TOP = 5;

function disk({ disk_total_bytes: total, disk_free_bytes: free }) {
  if (!total) return '–';
  return [
    h('meter', { value: 1 - free / total, high: 0.9, optimum: 0, 'aria-label': 'Disk in use' }),
    `${formatBytes(free)} free`,
  ];
}

const NODES = [
  column('Node', (node) => [h('strong', null, linkTo('nodes', node.id)), ' ', node.controller && badge('controller')]),
  column('State', (node) => badge(node.state)),
  column('Address', (node) => h('code', null, node.address)),
  numberColumn('Leaders', 'leaders'),
  numberColumn('Replicas', 'replicas'),
  numberColumn('Data', 'size_bytes', formatBytes),
  column('Disk', disk),
];

const TOPICS = [
  proseColumn('Topic', (topic) => linkTo('topics', topic.name)),
  numberColumn('Size', 'size_bytes', formatBytes),
  numberColumn('Records/s', 'records_per_second', formatShort),
];
const GROUPS = [proseColumn('Group', (group) => linkTo('groups', group.name)), lagColumn()];
const ERRORS = [
  column('Request', (row) => row.request),
  proseColumn('Error', (row) => h('code', null, row.error)),
  numberColumn('Count', 'count'),
];

function problemNotice({ severity, message, remedy, page, name, since }) {
  return notice(
    severity,
    since ? `${message} since ${formatTime(since)}` : message,
    remedy,
    page && [
      ' ',
      h('a', { href: pageUrl(page, { name }) }, page === 'nodes' ? `Open node ${name}` : `Open ${name ?? page}`),
    ],
  );
}

function TopList({ title, list, sort, columns }) {
  const result = usePolling(consoleApi(list, { sort, page_size: TOP }), 10_000);
  return card(
    title,
    h('a', { href: pageUrl(list, { sort }) }, `All ${list}`),
    loaded(result, ({ data }) => table(title, columns, data, `There are no ${list} yet.`)),
  );
}

function clusterDetails({ nodes, history: points, errors }) {
  const partial = points.findLast((point) => point.partial);
  return [
    h(
      'div.columns',
      null,
      h(Plot, { title: 'Records/s', points, series: { records_in: 'in' } }),
      h(Plot, { title: 'Bytes/s', points, series: { bytes_in: 'in', bytes_out: 'out' }, format: formatBytes }),
      h(Plot, { title: 'Errors/s', points, series: { errors: 'errors/s' } }),
    ),
    partial &&
      h('small', null, `The plots are partial until ${formatTime(partial.time)}. They lack a node that has started since.`),
    card('Nodes', null, table('Nodes', NODES, nodes)),
    errors.length > 0 && card('Errors in the last 10 minutes', null, table('Errors', ERRORS, errors.slice(0, TOP))),
  ];
}

export function OverviewPage({ overview }) {
  const tier = usePolling(overview.data?.nodes.length ? 'tier/status' : null, 30_000);
  return [
    pageHeader('Overview', `Cluster ${session.get().cluster_id}`),
    loaded(overview, (data) => {
      const { nodes, problems } = data;
      const up = nodes.filter((node) => node.state === 'up').length;
      const leftOut = keyNotice(tier.data?.backup);
      return [
        problems.map(problemNotice),
        leftOut,
        problems.length === 0 &&
          !leftOut &&
          !overview.error &&
          notice(
            'good',
            nodes.length ? 'Nothing is wrong.' : 'Nothing is wrong with the topics and groups that you may see.',
          ),
        figures({
          'Nodes up': nodes.length ? `${up} of ${nodes.length}` : '–',
          Topics: [
            formatCount(data.topics - data.internal_topics),
            data.internal_topics > 0 && h('small', null, ` and ${formatCount(data.internal_topics)} internal`),
          ],
          Partitions: formatCount(data.partitions),
          'Data on disk': formatSum(nodes.map((node) => node.size_bytes), formatBytes),
          ...backupFigure(tier.data?.backup),
        }),
        nodes.length
          ? clusterDetails(data)
          : notice(null, 'Nodes and traffic are hidden.', 'They need the right DESCRIBE on the cluster.'),
        h(
          'div.columns',
          null,
          h(TopList, { title: 'Largest topics', list: 'topics', sort: 'size_bytes', columns: TOPICS }),
          h(TopList, { title: 'Groups with the most lag', list: 'groups', sort: 'lag', columns: GROUPS }),
        ),
      ];
    }),
  ];
}
