import { path, request } from '../../core/api.js';
import { navigate, withQuery } from '../../core/router.js';
import { useEffect, useState } from '../../core/view.js';
import { button, card, loaded, notice } from '../../widgets/blocks.js';
import { confirmChange } from '../../widgets/dialog.js';
import { column, proseColumn, table } from '../../widgets/table.js';

const PAUSE_MS = 200;

/** Runs `ottla tier undelete` on the node, and returns all its lines. */
async function undeletion(query) {
  let report = await request('POST', withQuery('tier/undeletions', query));
  const lines = [...report.lines];
  while (!report.finished) {
    await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
    report = await request('GET', path`tier/jobs/${report.id}?from=${lines.length}`);
    lines.push(...report.lines);
  }
  return lines;
}

const sentence = ({ kind, name, text }) => `${kind} ${name}: ${text}`;
const failures = (lines) => lines.filter((line) => line.outcome === 'failed');

function undelete({ name: topic, text }) {
  const copy = text.match(/^copy ([\w-]+)/)[1];
  confirmChange({
    title: `Bring back ${topic}`,
    effect: 'Creates the topic from its copy in the backup. The dry run changes nothing.',
    verb: 'Bring back',
    initial: { as: topic },
    fields: (field) => field('as', 'Name', { required: true }),
    async dryRun({ as }) {
      const lines = await undeletion({ topic, copy, as });
      const view = lines.map((line) => notice(line.outcome === 'failed' ? 'critical' : null, sentence(line)));
      return { blocked: failures(lines).length > 0, view };
    },
    async run({ as }) {
      const failed = failures(await undeletion({ topic, copy, as, execute: true }));
      if (failed.length > 0) throw new Error(failed.map(sentence).join('\n'));
      navigate('topics', { name: as });
    },
  });
}

const COLUMNS = [
  proseColumn('Name', (line) => line.name),
  proseColumn('Copy', (line) => line.text),
  column('Action', (line) => button('Bring back', () => undelete(line))),
];

/** The deleted topics and former copies that the backup keeps. */
export function KeptTopics() {
  const [result, setResult] = useState({});
  useEffect(() => {
    undeletion({}).then(
      (data) => setResult({ data }),
      (error) => setResult({ error }),
    );
  }, []);
  return card(
    'Deleted topics',
    null,
    loaded(result, (lines) => [
      failures(lines).map((line) => notice('critical', sentence(line))),
      table(
        'Deleted topics',
        COLUMNS,
        lines.filter((line) => line.outcome === 'ok'),
        'The backup keeps no deleted topic.',
      ),
    ]),
  );
}
