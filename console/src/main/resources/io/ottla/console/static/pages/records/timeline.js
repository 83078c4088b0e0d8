import { consoleApi, path } from '../../core/api.js';
import { usePolling } from '../../core/polling.js';
import { changeQuery } from '../../core/router.js';
import { h } from '../../core/view.js';
import { badge, card } from '../../widgets/blocks.js';
import { querySelect } from '../../widgets/form.js';
import { Plot } from '../../widgets/plot.js';

const SPANS = { 15: '15 minutes', 60: '1 hour', 1440: '24 hours', 10080: '7 days' };
const SERIES = { value: (count) => (count === 1 ? 'record' : 'records') };

export function Timeline({ name, partition, minutes = '60' }) {
  const { data, error } = usePolling(consoleApi(path`topics/${name}/timeline`, { minutes, partition }), 30_000);
  const span = querySelect('Time span', 'minutes', minutes, SPANS);
  const tools = [data?.offline.length > 0 && badge('partitions offline'), span];
  const onPick = (at) => changeQuery({ from: 'timestamp', at, cursor: null });
  return h(
    'div.timeline',
    null,
    data && !error
      ? h(Plot, { title: 'Timeline', bars: true, points: data.points, series: SERIES, tools, onPick })
      : card('Timeline', span, h('p.plot.padded', null, error ? `Unavailable: ${error.message}` : 'Counting…')),
  );
}
