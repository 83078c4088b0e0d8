import { clusterApi, path, request } from '../../core/api.js';
import { parseSettings } from '../../core/format.js';
import { navigate, withQuery } from '../../core/router.js';
import { button } from '../../widgets/blocks.js';
import { confirmChange, showResult } from '../../widgets/dialog.js';
import { column, proseColumn, table } from '../../widgets/table.js';

const COMMANDS = [
  { verb: 'Pause', action: 'pause', effect: 'Stops copying. The topics stay read-only.' },
  { verb: 'Resume', action: 'resume', effect: 'Continues copying, and checks stopped partitions again.' },
  {
    verb: 'Promote',
    action: 'promote',
    danger: true,
    effect: 'Makes the topics writable here once the lag is zero. On an Ottla source they become read-only first.',
  },
  {
    verb: 'Fail over',
    action: 'failover',
    danger: true,
    effect: 'Makes the topics writable here at once. Records that were not copied yet will be missing.',
  },
  {
    verb: 'Reverse',
    action: 'truncate-and-restore',
    danger: true,
    effect:
      'Truncates the topics here to what the other cluster copied, rewinds groups that are past that point, and mirrors the topics from there.',
  },
];
const LOSS = { '': 'Leave them stopped', true: 'Accept the loss: truncate, skip or copy again' };
const FORCE = { '': 'Keep the link', true: 'Fail them over: records that were not copied will be missing' };
const ALL = '.*';
const RESULTS = [
  column('Topic', (row) => row.mirror_topic_name),
  proseColumn('Result', (row) => [row.message, row.warning].filter(Boolean).join('. ')),
];

export const linkApi = (name, rest = '') => clusterApi(path`links/${name}` + rest);

function changeMirrors(name, { verb, action, effect, danger }) {
  const send = async (topics, query) =>
    (await request('POST', withQuery(linkApi(name, `/mirrors:${action}`), query), topics)).data;
  confirmChange({
    title: `${verb}: ${name}`,
    effect,
    verb,
    danger,
    initial: { pattern: ALL },
    fields: (field) => [
      field('pattern', 'Topics', { required: true, hint: 'A name or a regular expression.' }),
      action === 'resume' && field('loss', 'Partitions that differ from the source', { options: LOSS }),
    ],
    async dryRun({ pattern, loss }) {
      const results = await send({ mirror_topic_name_pattern: pattern }, { validate_only: true, accept_loss: loss });
      const topics = results.filter((row) => !row.error_code).map((row) => row.mirror_topic_name);
      const truncating = results.filter((row) => row.messages_truncated > 0).map((row) => row.mirror_topic_name);
      const lost = truncating.length > 0 || loss ? name : undefined;
      // After a drill, resuming all topics copies those that were deleted here.
      const blocked = topics.length === 0 && !(action === 'resume' && pattern === ALL && results.length === 0);
      return { topics, truncating, lost, blocked, view: table('Dry run', RESULTS, results) };
    },
    async run({ pattern, loss }, { topics, truncating }) {
      const results = [];
      if (pattern === ALL && !loss && action !== 'truncate-and-restore') {
        // Only the pattern also tells the link to stop looking for new topics, or to begin again.
        results.push(...(await send({ mirror_topic_name_pattern: ALL }, {})));
      } else {
        // Only a truncation that the dry run showed is confirmed.
        for (const confirm of [undefined, true]) {
          const names = topics.filter((topic) => truncating.includes(topic) === Boolean(confirm));
          if (names.length === 0) continue;
          results.push(...(await send({ mirror_topic_names: names }, { accept_loss: loss, confirm })));
        }
      }
      const refused = results.filter((row) => row.error_code);
      if (action === 'promote' || action === 'failover') {
        showResult(`${verb}: ${name}`, table('Results', RESULTS, results));
        return refused.length > 0 ? `${verb} was refused for some topics.` : `${verb} was accepted.`;
      }
      if (refused.length > 0)
        throw new Error(refused.map((row) => `${row.mirror_topic_name}: ${row.message}`).join('; '));
      return `${verb} was accepted. The table shows the progress.`;
    },
  });
}

export const mirrorButtons = (name) =>
  COMMANDS.map((command) => button(command.verb, () => changeMirrors(name, command)));

export function createLink() {
  confirmChange({
    title: 'Create a link',
    effect: 'Creates read-only mirrors of the chosen topics here and keeps them up to date.',
    verb: 'Create',
    fields: (field) => [
      field('name', 'Name', { required: true }),
      field('source', 'Source', { required: true, placeholder: 'host:9092' }),
      field('topics', 'Topics', { required: true, hint: 'Names or regular expressions, separated by commas.' }),
      field('more', 'Other settings', { rows: 3, hint: 'One name=value on each line.' }),
    ],
    async run({ name, source, topics, more }) {
      const configs = [
        { name: 'bootstrap.servers', value: source },
        { name: 'topics', value: topics },
        ...parseSettings(more),
      ];
      await request('POST', withQuery(clusterApi('links'), { link_name: name }), { configs });
      navigate('mirrors', { name });
    },
  });
}

export function alterLink(name) {
  confirmChange({
    title: `Change ${name}`,
    effect: 'Applies these settings at once. An empty value removes a setting; others stay.',
    verb: 'Change',
    fields: (field) => field('settings', 'Settings', { rows: 4, required: true, hint: 'One name=value on each line.' }),
    run: ({ settings }) =>
      request('PUT', linkApi(name, '/configs:alter'), {
        data: parseSettings(settings).map((entry) => ({ ...entry, operation: entry.value ? 'SET' : 'DELETE' })),
      }),
  });
}

export function deleteLink(name) {
  confirmChange({
    title: `Delete ${name}`,
    effect: 'Its settings and credentials will be lost. Its topics stay; promote them or fail them over first.',
    verb: 'Delete',
    danger: true,
    lost: name,
    fields: (field) => field('force', 'If topics are still mirrored', { options: FORCE }),
    run: ({ force }) => request('DELETE', withQuery(linkApi(name), { force })).then(() => navigate('mirrors')),
  });
}

export function unfreezeTopic() {
  confirmChange({
    title: 'Unfreeze a topic',
    effect: 'Lets producers write again to a topic that a promotion made read-only. It then diverges from its mirror.',
    verb: 'Unfreeze',
    danger: true,
    fields: (field) => field('topic_name', 'Topic', { required: true }),
    run: (values) => request('POST', linkApi('-', '/mirrors:unfreeze'), values),
  });
}
