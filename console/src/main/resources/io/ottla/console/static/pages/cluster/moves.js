import { consoleApi } from '../../core/api.js';
import { formatBytes, formatCount } from '../../core/format.js';
import { usePolling } from '../../core/polling.js';
import { h } from '../../core/view.js';
import { button, card, linkTo, loaded, notice } from '../../widgets/blocks.js';
import { confirmChange } from '../../widgets/dialog.js';
import { column, numberColumn, proseColumn, table } from '../../widgets/table.js';
import { post, rowButton, withActions } from './actions.js';

const SHOWN_MOVES = 100;
const THROTTLE = {
  placeholder: 'No limit',
  hint: 'Bytes a second for each node, such as 50MiB. It ends with the moves.',
};
const ROUTE = [
  column('Partition', (move) => move.partition),
  column('From', (move) => move.from.join(', ')),
  column('To', (move) => move.to.join(', ')),
];

function numbers(text = '', label) {
  const words = text.split(/[\s,]+/).filter(Boolean);
  const wrong = words.find((word) => !/^\d{1,9}$/.test(word));
  if (wrong) throw new Error(`${label}: "${wrong}" is not a number. Separate numbers by commas.`);
  return words.map(Number);
}

const movesTable = (label, columns, moves) => [
  table(label, columns, moves.slice(0, SHOWN_MOVES)),
  moves.length > SHOWN_MOVES && h('p.padded.muted', null, `And ${formatCount(moves.length - SHOWN_MOVES)} more.`),
];

export function moveReplicas(topic) {
  confirmChange({
    title: `Move replicas of ${topic}`,
    effect:
      'An old replica stays until its new one is in sync. The balancer then leaves these partitions where they are.',
    verb: 'Move',
    fields: (field, { placement }) => [
      field('partitions', 'Partitions', { placeholder: 'All' }),
      field('placement', 'Placement', {
        options: { '': 'Spread over racks and nodes', exact: 'Name each replica' },
      }),
      placement
        ? field('replicas', 'Replicas', { required: true, hint: 'Node ids, with the preferred leader first.' })
        : [
            field('factor', 'Replicas', { type: 'number', min: 1, placeholder: 'As now' }),
            field('nodes', 'On the nodes', { placeholder: 'Any', hint: 'Node ids, separated by commas.' }),
          ],
      field('throttle', 'Throttle', THROTTLE),
    ],
    async dryRun({ partitions, placement, replicas, factor, nodes }) {
      if (!placement && !factor && !nodes) throw new Error('Give the number of replicas, the nodes or both.');
      const wish = placement
        ? { replicas: numbers(replicas, 'Replicas') }
        : { factor: Number(factor) || null, nodes: numbers(nodes, 'On the nodes') };
      const chosen = numbers(partitions, 'Partitions');
      const { moves, pins, warnings } = await post('moves/plan', { topic, partitions: chosen, ...wish });
      const view = moves.length
        ? h('div.card', null, movesTable('Plan', [...ROUTE, numberColumn('To copy', 'bytes', formatBytes)], moves))
        : notice('good', 'The replicas are there already.');
      const blocked = moves.length + pins.length === 0;
      return { moves, pins, view: [view, warnings.map((text) => notice('warning', text))], blocked };
    },
    async run({ throttle }, { moves, pins }) {
      await post('moves', { moves, pins, throttle: throttle || null });
      return moves.length ? 'The moves have started.' : 'The replicas stay where they are.';
    },
  });
}

function cancel(topic, partition) {
  confirmChange({
    title: `Cancel the ${partition === undefined ? `moves of ${topic}` : `move of ${topic}-${partition}`}`,
    effect: 'The old replicas stay, and what was copied is deleted. The balancer may begin its own moves again.',
    verb: 'Take back',
    run: () => post('moves/cancel', { topic, partitions: partition === undefined ? [] : [partition] }),
  });
}

function changeThrottle(current) {
  confirmChange({
    title: 'Change the throttle',
    effect: "Applies to all running moves of operators. The balancer's moves have their own rate.",
    verb: 'Change',
    initial: { throttle: String(current ?? '') },
    fields: (field) => field('throttle', 'Throttle', THROTTLE),
    run: ({ throttle }) => post('moves/throttle', { throttle: throttle || null }),
  });
}

const progress = ({ bytes, total_bytes: total }) => [
  h('meter', { value: total - bytes, max: total || 1, 'aria-label': 'Copied' }),
  `${formatBytes(total - bytes)} of ${formatBytes(total)}`,
];

/** The running moves of a topic, or of all. It shows nothing while there is none, or to a user who may not list them. */
export function RunningMoves({ topic, mayAlter }) {
  const result = usePolling(consoleApi('moves'), 2000);
  if (result.error?.status === 403 || (!result.data && !result.error)) return null;
  return loaded(result, ({ moves: all, throttle }) => {
    const moves = all.filter((move) => !topic || move.topic === topic);
    const columns = withActions(
      [
        ...(topic ? [] : [proseColumn('Topic', (move) => linkTo('topics', move.topic))]),
        ...ROUTE,
        column('Copied', progress),
      ],
      mayAlter,
      (move) => rowButton('Cancel', `${move.topic}-${move.partition}`, () => cancel(move.topic, move.partition)),
    );
    const tools = [
      throttle && h('span.muted', null, `At most ${formatBytes(Number(throttle))}/s`),
      mayAlter && button('Throttle', () => changeThrottle(throttle)),
      mayAlter && topic && button('Cancel all', () => cancel(topic)),
    ];
    return moves.length > 0 && card('Running moves', tools, movesTable('Running moves', columns, moves));
  });
}
