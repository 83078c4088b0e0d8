import { consoleApi, path } from '../../core/api.js';
import { formatBytes, formatCount, formatDuration, formatShort, formatTime } from '../../core/format.js';
import { usePolling } from '../../core/polling.js';
import { h } from '../../core/view.js';
import { addPartitions, changeSetting, purposeNotice } from './changes.js';
import { changeContract, contractCard, contractFigure, contractNotice, contractOf, settingsApi } from './contract.js';
import { deleteRecords, deleteTopic } from './deletions.js';
import { PartitionsTab } from './partitions.js';
import { backupFigure, backupNotice, blockedNotice, sizes, storageCard } from './storage.js';
import { lagColumn } from '../groups/lag.js';
import { produceRecord } from '../records/produce.js';
import { RecordsTab } from '../records/records.js';
import { useSubjectsOf } from '../schemas/users.js';
import {
  badge,
  button,
  card,
  dangerButton,
  figureLine,
  linkTo,
  loaded,
  notice,
  pageHeader,
  primaryButton,
  tabs,
} from '../../widgets/blocks.js';
import { menu } from '../../widgets/menu.js';
import { SearchBox, column, pageOf, pagedTable, proseColumn } from '../../widgets/table.js';

const LARGEST_LONG = '9223372036854775807';
const GROUPS = [proseColumn('Group', (row) => linkTo('groups', row.group)), lagColumn()];

function inUnits({ name, value }) {
  if (value === '-1' && /retention\.(ms|bytes)$/.test(name)) return 'no limit';
  if (!/^\d{4,15}$/.test(value)) return null;
  if (name.endsWith('.ms')) return formatDuration(Number(value));
  return name.endsWith('.bytes') && formatBytes(Number(value));
}

function settingValue(row) {
  if (row.value === LARGEST_LONG)
    return h('span', { title: row.value }, /timestamp/.test(row.name) ? 'no limit' : 'never');
  return [h('code.preview', null, row.value), h('small', null, inUnits(row))];
}

/** The first sentence, which expands to the whole text. */
function meaning(text) {
  const end = text.search(/(?<!\be\.g|\bi\.e)\.\s+[A-Z]/) + 1;
  if (end === 0) return h('small', null, text);
  return h('details.meaning', null, h('summary', null, text.slice(0, end)), text.slice(end));
}

function SettingsTab({ name, settings, editable, purpose }) {
  const columns = [
    column('Setting', (row) => [h('code', null, row.name), ' ', row.overridden && badge('set')]),
    column('Value', settingValue),
    proseColumn('Meaning', (row) => meaning(row.documentation ?? '')),
    {
      ...column('Action', (row) =>
        button('Change', () => changeSetting(name, row, purpose), {
          disabled: !editable,
          'aria-label': `Change ${row.name}`,
        }),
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

function groupsCard(use) {
  return card(
    'Groups with offsets in this topic',
    null,
    loaded(use, ({ groups, groups_complete: complete }) => [
      !complete && notice('warning', 'Groups may be missing.', 'ACLs hide them from you, or a node does not answer.'),
      pagedTable(
        'Groups',
        GROUPS,
        pageOf(groups, (row) => row.group),
        complete ? 'No group has committed offsets in this topic.' : 'No group was found.',
      ),
    ]),
  );
}

/** A topic that Ottla needs gets no buttons: a record, a deletion or another partition would break its user. */
function actions({ summary, operations, purpose }, backup, contract) {
  const may = (operation) => !purpose && operations.includes(operation);
  return [
    may('WRITE') && primaryButton('Produce', () => produceRecord(summary, contract)),
    menu(
      may('ALTER') && button('Add partitions', () => addPartitions(summary)),
      may('ALTER_CONFIGS') && button('Contract', () => changeContract(summary.name)),
      may('DELETE') && [
        dangerButton('Delete records', () => deleteRecords(summary, 'timestamp')),
        dangerButton('Empty topic', () => deleteRecords(summary, 'end')),
        dangerButton('Delete topic', () => deleteTopic(summary, backup)),
      ],
    ),
  ];
}

export function TopicPage({ name, query, overview }) {
  const result = usePolling(consoleApi(path`topics/${name}`));
  const use = usePolling(consoleApi(path`topics/${name}/use`), 10_000);
  const tier = usePolling(path`tier/status?topic=${name}`, 5000);
  const settings = usePolling(settingsApi(name), 5000);
  const contract = settings.data && contractOf(settings.data);
  const subjects = useSubjectsOf(name, overview.data?.has_schemas);
  const tiered = tier.data?.partitions ?? [];
  const backup = tier.data?.backup?.topics[0];
  return [
    pageHeader(name, 'Topic', result.data && actions(result.data, tier.data?.backup, contract)),
    loaded(result, ({ summary, operations, purpose, violations = [] }) => [
      purposeNotice(purpose),
      contractNotice(violations),
      blockedNotice(tiered),
      backupNotice(backup),
      figureLine({
        State: badge(summary.state),
        Records: formatCount(use.data?.records),
        ...sizes(summary, tiered),
        ...backupFigure(backup),
        'Records/s': formatShort(summary.records_per_second),
        'Last write': formatTime(use.data?.last_write_ms),
        Partitions: formatCount(summary.partitions),
        Replicas: summary.replicas,
        'Cleanup policy': summary.cleanup_policy ?? '–',
        Contract: contractFigure(contract),
        Groups: formatCount(use.data?.groups.length),
        ...(subjects.length > 0 && { Subjects: h('span.row', null, subjects.map((one) => linkTo('schemas', one))) }),
      }),
      tabs({
        Records: () => h(RecordsTab, { name, query, topic: result.data }),
        Partitions: () => h(PartitionsTab, { name, query, topic: result.data }),
        ...(tiered.length > 0 && { Storage: () => storageCard(tier) }),
        ...(violations.length > 0 && { Contract: () => contractCard(violations) }),
        Groups: () => groupsCard(use),
        Settings: () => h(SettingsTab, { name, settings, purpose, editable: operations.includes('ALTER_CONFIGS') }),
      }),
    ]),
  ];
}
