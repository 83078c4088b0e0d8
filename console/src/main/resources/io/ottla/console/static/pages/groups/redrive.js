import { consoleApi, request } from '../../core/api.js';
import { formatAmount, formatCount, formatTime } from '../../core/format.js';
import { h } from '../../core/view.js';
import { notice } from '../../widgets/blocks.js';
import { confirmChange } from '../../widgets/dialog.js';
import { column, proseColumn, table } from '../../widgets/table.js';

const ACTIONS = { redrive: 'Give them back to this queue', dismiss: 'Dismiss them' };

const LETTERS = [
  column('Job', (row) => row.job),
  column('Failed', (row) => formatTime(row.timestamp)),
  column('Key', (row) => row.key ?? '–'),
  proseColumn('Reason', (row) => row.reason),
];

export function handleDeadLetters(group) {
  confirmChange({
    title: 'Handle dead letters',
    effect: 'A redriven job goes to this queue alone, once. A dismissed letter stays in its topic, and no longer counts.',
    verb: 'Apply',
    wide: true,
    initial: { action: 'redrive' },
    fields: (field) => [
      field('action', 'Action', { options: ACTIONS }),
      field('job', 'Jobs', { placeholder: 'All, or such as jobs:0:17' }),
      field('key', 'Key', { placeholder: 'Any' }),
      field('reason', 'Reason contains', { placeholder: 'Anything' }),
    ],
    async dryRun(choice) {
      const plan = await request('GET', consoleApi('group/redrive-plan', { group, ...choice }));
      return {
        until: plan.newest_timestamp,
        blocked: plan.done === 0,
        view: [
          table('Dead letters', LETTERS, plan.letters, 'No open dead letter matches.'),
          h('p', null, `Would ${choice.action} ${formatCount(plan.done)} of ${formatAmount(plan.open, 'open dead letter')}.`),
          plan.warnings.map((text) => notice('warning', text)),
        ],
      };
    },
    async run(choice, { until }) {
      const { done, chosen, warnings } = await request('POST', consoleApi('group/redrive', { group, ...choice, until }), {});
      const result = `${choice.action === 'dismiss' ? 'Dismissed' : 'Redrove'} ${formatAmount(done, 'dead letter')}.`;
      if (done < chosen) throw new Error([result, ...warnings].join(' '));
      return [result, ...warnings].join(' ');
    },
  });
}
