import { formatBytes, formatCount, formatShort } from '../../core/format.js';
import { usePaged, usePolling, useRight } from '../../core/polling.js';
import { changeQuery } from '../../core/router.js';
import { h } from '../../core/view.js';
import { createTopic } from './changes.js';
import { KeptTopics } from './kept.js';
import { badge, button, card, linkTo, loaded, pageHeader, primaryButton } from '../../widgets/blocks.js';
import { SearchBox, column, numberColumn, pagedTable, proseColumn } from '../../widgets/table.js';

const COLUMNS = [
  proseColumn('Name', (topic) => linkTo('topics', topic.name), 'name'),
  column('State', (topic) => badge(topic.state), 'state'),
  numberColumn('Records', 'records', formatCount, 'records'),
  numberColumn('Size', 'size_bytes', formatBytes, 'size_bytes'),
  numberColumn('Records/s', 'records_per_second', formatShort, 'records_per_second'),
  numberColumn('Partitions', 'partitions', formatCount, 'partitions'),
  numberColumn('Replicas', 'replicas'),
  column('Cleanup policy', (topic) => topic.cleanup_policy ?? '–'),
];

export function TopicsPage({ query }) {
  const topics = usePaged('topics', query);
  const internal = query.internal === 'true';
  const toggle = button('Show internal', () => changeQuery({ internal: !internal || null, page: null }), {
    'aria-pressed': internal,
  });
  const tier = usePolling(useRight('ALTER') ? 'tier/status' : null, 0);
  const kept = query.kept === 'true';
  const showKept =
    tier.data?.backup && button('Deleted topics', () => changeQuery({ kept: !kept || null }), { 'aria-pressed': kept });
  return [
    pageHeader('Topics', 'Sizes count all replicas on disk.', showKept, primaryButton('Create topic', createTopic)),
    showKept && kept && h(KeptTopics),
    card(
      'All topics',
      [h(SearchBox), toggle],
      loaded(topics, (page) => pagedTable('Topics', COLUMNS, page, 'There are no topics yet. Create one to start.')),
    ),
  ];
}
