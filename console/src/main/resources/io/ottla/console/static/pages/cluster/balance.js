import { consoleApi, request } from '../../core/api.js';
import { formatBytes, formatCount, formatDuration } from '../../core/format.js';
import { usePolling, useRight } from '../../core/polling.js';
import { h } from '../../core/view.js';
import {
  badge,
  button,
  card,
  figures,
  linkTo,
  loaded,
  notice,
  pageHeader,
  primaryButton,
} from '../../widgets/blocks.js';
import { confirmChange } from '../../widgets/dialog.js';
import { column, numberColumn, proseColumn, table } from '../../widgets/table.js';

const change = (now, after) => (now === after ? formatCount(now) : `${formatCount(now)} → ${formatCount(after)}`);

const BROKERS = [
  column('Node', (broker) => h('strong', null, broker.id)),
  column('Rack', (broker) => broker.rack ?? '–'),
  column('Fullest disk', ({ disk_percent: percent }) => (percent == null ? '–' : `${percent} %`)),
  { ...column('Replicas', (broker) => change(broker.replicas, broker.replicas_after)), kind: 'number' },
  { ...column('Preferred leaders', (broker) => change(broker.leaders, broker.leaders_after)), kind: 'number' },
];

const MOVES = [
  proseColumn('Topic', (move) => linkTo('topics', move.topic)),
  numberColumn('Partition', 'partition'),
  column('Move', (move) => move.kind),
  proseColumn('From', (move) => move.from),
  proseColumn('To', (move) => move.to),
  numberColumn('Left to copy', 'bytes', formatBytes),
  column('State', (move) => badge(move.running ? 'running' : 'planned')),
  proseColumn('Reason', (move) => move.reason),
];

function notices(plan, moves) {
  const { mode, executing, paused, unmet, draining, decommissions = [] } = plan;
  return [
    paused && notice('warning', 'Moves are paused.', `Because ${paused.message}.`),
    unmet.map(({ goal, message }) => notice('warning', `The goal “${goal}” is unreachable.`, `${message}.`)),
    draining.map((directory) => notice(null, `The directory ${directory} is being drained.`)),
    decommissions.map(({ broker, state, replicas, message }) => notice(state === 'moving' ? null : 'warning',
      `The decommission of broker ${broker} is ${state === 'empty' ? 'not finished' : state}.`,
      `Replicas left: ${replicas}${message && `; ${message}`}.`)),
    moves === 0 && !paused && unmet.length + decommissions.length === 0 && notice('good', 'The cluster is balanced.'),
    moves > 0 && mode === 'plan' && !executing && notice(null, 'This plan waits for an operator.', 'Execute runs it.'),
  ];
}

function execute(plan) {
  confirmChange({
    title: 'Execute the plan',
    effect: `Copies ${formatBytes(plan.bytes_remaining)} at the balancer's rate. An old replica stays until its new one is in sync.`,
    verb: 'Execute',
    run: () => request('POST', consoleApi('balance/execute'), {}).then(() => 'The plan is running.'),
  });
}

function cancel({ mode, draining }) {
  confirmChange({
    title: 'Cancel the moves',
    effect: [
      'Takes the running moves back. Finished ones stay.',
      mode === 'auto' && ' The mode becomes plan, or they would begin again.',
      draining.length > 0 && ' A directory that is being drained stays cordoned.',
    ],
    verb: 'Cancel moves',
    run: () => request('POST', consoleApi('balance/cancel'), {}),
  });
}

function orders(plan) {
  const active = plan.executing || plan.running_moves > 0 || plan.draining.length > 0;
  return [
    active && button('Cancel moves', () => cancel(plan)),
    !plan.executing && plan.planned_moves > 0 && plan.mode !== 'off' && primaryButton('Execute', () => execute(plan)),
  ];
}

export function BalancePage() {
  const result = usePolling(consoleApi('balance'), 3000);
  const mayAlter = useRight('ALTER');
  return [
    pageHeader(
      'Balance',
      'The moves that spread replicas over racks, disks and nodes.',
      mayAlter && result.data && orders(result.data),
    ),
    loaded(result, (plan) => {
      const moves = plan.planned_moves + plan.running_moves;
      return [
        notices(plan, moves),
        figures({
          Mode: plan.mode,
          'Moves left': formatCount(moves),
          'Left to copy': formatBytes(plan.bytes_remaining),
          'Shortest duration': moves ? formatDuration(plan.seconds_remaining * 1000) : '–',
          'Pinned partitions': formatCount(plan.pinned_partitions),
        }),
        card('Nodes', null, table('Nodes', BROKERS, plan.brokers)),
        card(
          moves > plan.moves.length ? `The first ${plan.moves.length} moves` : 'Moves',
          null,
          table('Moves', MOVES, plan.moves, 'No move is planned.'),
        ),
      ];
    }),
  ];
}
