import { formatCount, formatTime, sumOf } from '../../core/format.js';
import { usePolling, useRight } from '../../core/polling.js';
import { h } from '../../core/view.js';
import { createConnector } from './changes.js';
import { badge, card, linkTo, loaded, pageHeader, primaryButton } from '../../widgets/blocks.js';
import { SearchBox, column, numberColumn, pageOf, pagedTable, proseColumn } from '../../widgets/table.js';

const failedUnit = ({ connector, tasks }) => [connector, ...tasks].find((unit) => unit.state === 'FAILED');

const stalledUnit = ({ connector, tasks }) => [connector, ...tasks].find((unit) => unit.stalled);

export const unitBadge = ({ state, stalled }) => badge(stalled && state !== 'FAILED' ? 'STALLED' : state);

/** A connector with a failed or stalled task is shown as that task is. */
export const connectorBadge = (status) => unitBadge(failedUnit(status) ?? stalledUnit(status) ?? status.connector);

export const stallText = (unit) =>
  unit?.stalled && `Stalled since ${formatTime(Date.parse(unit.stalled.since))}: ${unit.stalled.reason}`;

/** A sum is unknown if one of its parts is. */
export const lagText = (tasks) =>
  tasks.some((task) => task.lag === null) ? 'unknown' : formatCount(sumOf(tasks, 'lag'));

const COLUMNS = [
  proseColumn('Name', (row) => linkTo('connectors', row.name)),
  column('State', connectorBadge),
  column('Type', (row) => row.type),
  numberColumn('Tasks', 'tasks', (tasks) => tasks.length),
  numberColumn('Lag', 'tasks', lagText),
  numberColumn('Restarts', 'tasks', (tasks) => formatCount(sumOf(tasks, 'restarts'))),
  proseColumn('Reason', (row) => stallText(stalledUnit(row)) ?? failedUnit(row)?.last_error),
];

export function ConnectorsPage() {
  const connectors = usePolling('connectors?expand=status&progress=true');
  const mayAlter = useRight('ALTER');
  const rows = (all) =>
    pageOf(
      Object.values(all).map((entry) => entry.status),
      (row) => row.name,
    );
  return [
    pageHeader(
      'Connectors',
      'Sources and sinks of Kafka Connect.',
      mayAlter && primaryButton('Create connector', createConnector),
    ),
    card(
      'All connectors',
      h(SearchBox),
      loaded(connectors, (all) => pagedTable('Connectors', COLUMNS, rows(all), 'There are no connectors yet.')),
    ),
  ];
}
