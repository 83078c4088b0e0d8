import { topologyCard } from './topology.js';
import { column, proseColumn, table } from '../../widgets/table.js';

const partitions = (title, name) => proseColumn(title, (row) => row[name].join(', ') || '–');
const HOLDERS = [
  proseColumn('Member', (row) => row.client || row.id),
  column('Host', (row) => row.host),
  partitions('Active', 'active'),
  partitions('Standby', 'standby'),
  partitions('Warm-up', 'warmup'),
];
const counted = (count, noun) => `${count} ${noun}${count === 1 ? '' : 's'}`;

/** Drops the ending of an internal topic, and the filling of a name that the library has generated. */
const shortName = (name) =>
  name
    .replace(/-(repartition|changelog)$/, '')
    .replace('-SUBSCRIPTION-', '-')
    .replace(/^K(?:STREAM|TABLE)-(.+?)(?:-STATE-STORE)?(-\d{10})/, '$1$2');

function topicNode(group, type, kind, { name, partitions: count }, successors = []) {
  const own = kind !== 'source' && name.startsWith(`${group}-`);
  return {
    name: `${type} ${name}`,
    label: own ? shortName(name.slice(group.length + 1)) : name,
    detail: count ? `${kind}, ${counted(count, 'partition')}` : `${kind} topic`,
    type,
    successors,
  };
}

function nodesOf(group, part) {
  const name = `Subtopology ${part.id}`;
  const outputs = [
    ...part.repartition_sinks.map((topic) => topicNode(group, 'sink', 'repartition', { name: topic })),
    ...part.changelogs.map((topic) => topicNode(group, 'store', 'changelog', topic)),
  ];
  const running = part.members.reduce((sum, member) => sum + member.active.length, 0);
  return [
    ...part.sources.map((topic) => topicNode(group, 'source', 'source', { name: topic }, [name])),
    ...part.repartition_sources.map((topic) => topicNode(group, 'source', 'repartition', topic, [name])),
    { name, detail: counted(running, 'active task'), type: 'processor', successors: outputs.map((node) => node.name) },
    ...outputs,
  ];
}

/** The cards of a streams group's topology, which has the form of `StreamsTopology`. */
export const groupTopology = ({ group, subtopologies }) =>
  subtopologies.map((part) =>
    topologyCard({
      id: part.id,
      nodes: nodesOf(group, part),
      below: table(`Tasks of subtopology ${part.id}`, HOLDERS, part.members, 'No member has its tasks.'),
    }),
  );
