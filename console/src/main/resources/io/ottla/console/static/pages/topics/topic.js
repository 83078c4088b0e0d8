import { consoleApi, path } from '../../core/api.js';
import { formatBytes, formatCount, formatDuration, formatShort } from '../../core/format.js';
import { usePolling } from '../../core/polling.js';
import { h } from '../../core/view.js';
import { addPartitions, changeSetting, deleteTopic } from './changes.js';
import { PartitionsTab } from './partitions.js';
import { produceRecord } from '../records/produce.js';
import { RecordsTab } from '../records/records.js';
import {
  badge,
  button,
  card,
  dangerButton,
  figures,
  loaded,
  pageHeader,
  primaryButton,
  tabs,
} from '../../widgets/blocks.js';
import { SearchBox, column, pageOf, pagedTable, proseColumn } from '../../widgets/table.js';

function inUnits({ name, value }) {
  if (!/^\d{4,15}$/.test(value)) return null;
  if (name.endsWith('.ms')) return formatDuration(Number(value));
  return name.endsWith('.bytes') && formatBytes(Number(value));
}

/** The first sentence, which expands to the whole text. */
function meaning(text) {
  const end = text.search(/(?<!\be\.g|\bi\.e)\.\s+[A-Z]/) + 1;
  if (end === 0) return h('small', null, text);
  return h('details.meaning', null, h('summary', null, text.slice(0, end)), text.slice(end));
}

function SettingsTab({ name, editable }) {
  const settings = usePolling(consoleApi(path`topics/${name}/settings`), 5000);
  const columns = [
    column('Setting', (row) => [h('code', null, row.name), ' ', row.overridden && badge('set')]),
    column('Value', (row) => [h('code.preview', null, row.value), h('small', null, inUnits(row))]),
    proseColumn('Meaning', (row) => meaning(row.documentation ?? '')),
    {
      ...column('Action', (row) =>
        button('Change', () => changeSetting(name, row), { disabled: !editable, 'aria-label': `Change ${row.name}` }),
      ),
      kind: 'action',
    },
  ];
  return card(
    'Settings',
    h(SearchBox),
    loaded(settings, ({ data }) =>
      pagedTable(
        'Settings',
        columns,
        pageOf(data, (row) => row.name),
      ),
    ),
  );
}

export function TopicPage({ name, query }) {
  const result = usePolling(consoleApi(path`topics/${name}`));
  const may = (operation) => result.data?.operations.includes(operation);
  return [
    pageHeader(
      name,
      'Topic',
      may('DELETE') && dangerButton('Delete', () => deleteTopic(result.data.summary)),
      may('ALTER') && button('Add partitions', () => addPartitions(result.data.summary)),
      may('WRITE') && primaryButton('Produce', () => produceRecord(result.data.summary)),
    ),
    loaded(result, ({ summary }) => [
      figures({
        State: badge(summary.state),
        Size: formatBytes(summary.size_bytes),
        'Records/s': formatShort(summary.records_per_second),
        Partitions: formatCount(summary.partitions),
        Copies: summary.replicas,
      }),
      tabs({
        Records: () => h(RecordsTab, { name, query, topic: result.data }),
        Partitions: () => h(PartitionsTab, { name, query, topic: result.data }),
        Settings: () => h(SettingsTab, { name, editable: may('ALTER_CONFIGS') }),
      }),
    ]),
  ];
}
