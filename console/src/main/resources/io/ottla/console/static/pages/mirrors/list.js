import { clusterApi } from '../../core/api.js';
import { formatCount } from '../../core/format.js';
import { usePolling, useRight } from '../../core/polling.js';
import { h } from '../../core/view.js';
import { createLink, unfreezeTopic } from './changes.js';
import { badge, button, card, linkTo, loaded, pageHeader, primaryButton, stallText } from '../../widgets/blocks.js';
import { column, numberColumn, proseColumn, table } from '../../widgets/table.js';

const reasons = ({ problems, stalled }) => [
  stalled && h('p', null, stallText(stalled)),
  Object.entries(problems).map(([subject, text]) => h('p', null, `${subject}: ${text}`)),
];

const LINKS = [
  proseColumn('Name', (row) => linkTo('mirrors', row.link_name)),
  column('State', (row) => badge(row.stalled ? 'stalled' : row.link_state)),
  proseColumn('Source', (row) => row.bootstrap_servers),
  numberColumn('Topics', 'topic_names', (names) => formatCount(names.length)),
  proseColumn('Reason', reasons),
];

function flowState({ enabled, problems, stalled }) {
  if (stalled) return 'stalled';
  if (Object.keys(problems).length > 0) return 'failing';
  return enabled ? 'running' : 'disabled';
}

const FLOWS = [
  proseColumn('Flow', (flow) => `${flow.source} → ${flow.target}`),
  column('State', (flow) => badge(flowState(flow))),
  { ...column('Lag', ({ lag }) => (lag == null ? 'unknown' : formatCount(lag))), kind: 'number' },
  proseColumn('Reason', reasons),
];

export function MirrorsPage() {
  const mayAlter = useRight('ALTER');
  const links = usePolling(clusterApi('links'), 10_000);
  const flows = usePolling('mirror/flows', 5000);
  return [
    pageHeader(
      'Mirrors',
      'Topics that are copied from other clusters.',
      mayAlter && button('Unfreeze a topic', unfreezeTopic),
      mayAlter && primaryButton('Create link', createLink),
    ),
    card(
      'Links',
      null,
      loaded(links, ({ data }) =>
        table('Links', LINKS, data, 'There are no links yet. A link copies topics with their offsets.'),
      ),
    ),
    card(
      'Flows on this node',
      null,
      loaded(flows, (all) => table('Flows', FLOWS, all, 'This node runs no MirrorMaker 2 flows.')),
    ),
  ];
}
