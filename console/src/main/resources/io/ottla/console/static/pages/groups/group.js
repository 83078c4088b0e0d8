import { consoleApi } from '../../core/api.js';
import { formatCount, formatDuration } from '../../core/format.js';
import { usePaged, usePolling, useRight } from '../../core/polling.js';
import { changeQuery, changedUrl, pageUrl } from '../../core/router.js';
import { h } from '../../core/view.js';
import { deleteGroup, deleteOffsets } from './deletions.js';
import { lagColumn, lagView } from './lag.js';
import { deliveryColumns, queueFigures, queueNotices, stalls } from './queue.js';
import { handleDeadLetters } from './redrive.js';
import { resetOffsets, undoButton } from './reset.js';
import { groupTopology } from '../streams/group-topology.js';
import {
  badge,
  button,
  card,
  dangerButton,
  figures,
  linkTo,
  loaded,
  notice,
  pageHeader,
  primaryButton,
  tabs,
} from '../../widgets/blocks.js';
import { menu } from '../../widgets/menu.js';
import { Plot } from '../../widgets/plot.js';
import { column, numberColumn, offsetColumn, pageOf, pagedTable, proseColumn, table } from '../../widgets/table.js';

const KINDS = { Share: 'Share group', Streams: 'Streams group' };

const offsetColumns = (shared, deliveries) => [
  proseColumn('Topic', (row) => linkTo('topics', row.topic), 'name'),
  numberColumn('Partition', 'partition'),
  offsetColumn(shared ? 'Start' : 'Committed', 'committed'),
  offsetColumn('End', 'end'),
  lagColumn('lag'),
  ...(shared ? deliveryColumns(deliveries) : []),
  column('Note', (row) => row.note && h('span.badge.warning', null, row.note)),
  ...(shared ? [] : [column('Client', (row) => h('span.preview', null, row.client ?? '–'))]),
  column('Show', ({ topic, partition, committed }) => [
    h('a', { href: changedUrl({ topic, partition }) }, 'History'),
    ' · ',
    h('a', { href: pageUrl('topics', { name: topic, partition, from: 'offset', at: committed ?? 0 }) }, 'Next records'),
  ]),
];

const MEMBERS = [
  proseColumn('Client', (member) => [member.client, h('small', null, member.id)]),
  column('Host', (member) => member.host),
  proseColumn('Assignment', (member) =>
    Object.entries(member.assignment).map(([topic, numbers]) =>
      h('p', null, linkTo('topics', topic), ` ${numbers.join(', ')}`),
    ),
  ),
];

const taskColumn = (label, kind) => proseColumn(label, (member) => member.tasks[kind].join(', ') || '–');
const STREAMS_MEMBERS = [
  ...MEMBERS,
  taskColumn('Active tasks', 'active'),
  taskColumn('Standby', 'standby'),
  taskColumn('Warm-up', 'warmup'),
];

function LagPlot({ group, topic, partition }) {
  const history = usePolling(consoleApi('group/lag', { group, topic, partition }), 10_000);
  const part = partition === undefined ? '' : `, partition ${partition}`;
  return loaded(history, ({ points }) =>
    h(Plot, {
      title: topic ? `Lag of ${topic}${part}` : 'Lag in the last hour',
      points,
      series: { value: 'behind' },
      tools: [
        h('small', null, 'Recorded while a console is open on this node'),
        topic && button('Whole group', () => changeQuery({ topic: null, partition: null })),
      ],
    }),
  );
}

const Topology = ({ group }) => loaded(usePolling(consoleApi('group/topology', { group }), 5000), groupTopology);

const delayText = (lag, delayMs) => (lag === 0 ? 'none' : formatDuration(delayMs));

function topicsCard(group, topics, delays, mayDelete) {
  const columns = [
    proseColumn('Topic', (row) => [
      linkTo('topics', row.topic),
      row.notes > 0 && [' ', h('span.badge.warning', null, `see the note on ${row.notes} of its partitions`)],
    ]),
    numberColumn('Partitions', 'partitions'),
    lagColumn(),
    { ...column('Lag in time', (row) => delayText(row.lag, delays[row.topic])), kind: 'number' },
    {
      ...column('Action', (row) => [
        h('a', { href: changedUrl({ topic: row.topic, partition: null }) }, 'History'),
        ' ',
        mayDelete &&
          button('Delete offsets', () => deleteOffsets(group, row, topics.length === 1), {
            'aria-label': `Delete offsets in ${row.topic}`,
          }),
      ]),
      kind: 'action',
    },
  ];
  return topics.length > 0 && card('Topics', null, table('Topics', columns, topics));
}

function membersCard(members, type) {
  const page = pageOf(members, (member) => member.client);
  return card(
    'Members',
    null,
    pagedTable('Members', type === 'Streams' ? STREAMS_MEMBERS : MEMBERS, page, 'The group has no members.'),
  );
}

export function GroupPage({ name, query }) {
  const result = usePaged('group', { group: name, page: query.page, sort: query.sort });
  const delays = usePolling(consoleApi('group/delay', { group: name }), 15_000).data?.delay_ms ?? {};
  const type = result.data?.type;
  const shared = type === 'Share';
  const deliveries = usePolling(shared && consoleApi('group/deliveries', { group: name }), 3000).data;
  const mayDelete = useRight('DELETE', { group: name });
  const reset = () => resetOffsets({ group: name, to: 'beginning' });
  return [
    pageHeader(
      name,
      type && (KINDS[type] ?? 'Consumer group'),
      shared && result.data.may_reset && button('Dead letters', () => handleDeadLetters(name)),
      result.data?.may_reset && [undoButton(name, shared), primaryButton('Reset offsets', reset)],
      result.data && menu(mayDelete && dangerButton('Delete group', () => deleteGroup(name, result.data.topics))),
    ),
    loaded(result, ({ state, lag, change, growing, members, offsets, topics }) => [
      growing && notice('warning', 'The lag of this group only grows.'),
      queueNotices(deliveries),
      figures({
        State: badge(stalls(deliveries).length > 0 ? 'stalled' : state),
        Lag: lagView({ lag, change, growing, members: members.length }),
        'Lag in time': delayText(lag, Math.max(-1, ...Object.values(delays))),
        Members: members.length,
        ...(shared ? queueFigures(deliveries) : { Partitions: formatCount(offsets.total) }),
      }),
      h(LagPlot, { group: name, topic: query.topic, partition: query.partition }),
      tabs({
        Offsets: () => [
          topicsCard(name, topics, delays, mayDelete),
          card(
            'Partitions',
            null,
            pagedTable('Offsets', offsetColumns(shared, deliveries), offsets, 'The group has committed no offsets.'),
          ),
        ],
        Members: () => membersCard(members, type),
        ...(type === 'Streams' && { Topology: () => h(Topology, { group: name }) }),
      }),
    ]),
  ];
}
