import { clusterApi, consoleApi, path, request } from '../../core/api.js';
import { formatDuration, parseSettings } from '../../core/format.js';
import { usePolling } from '../../core/polling.js';
import { navigate } from '../../core/router.js';
import { h } from '../../core/view.js';
import { notice } from '../../widgets/blocks.js';
import { confirmChange, showResult } from '../../widgets/dialog.js';
import { lossNotice } from '../../widgets/retention.js';

const OPTIONAL_NUMBER = { type: 'number', min: 1, placeholder: 'Cluster default' };

export const purposeNotice = (purpose) => purpose && notice(null, 'Ottla needs this topic.', purpose);

export const topicApi = (name, rest = '') => clusterApi(path`topics/${name}` + rest);

/** The node turns values such as 7d and 1GiB into numbers, as it does for the command line. */
const withoutUnit = async ({ name, value }) =>
  /^\s*\d[\d. ]*[a-z]+\s*$/i.test(value)
    ? request('GET', consoleApi('plain-setting', { name, value }))
    : { name, value };

/** Shows how the node reads a time. */
function ReadTime({ name, value = '' }) {
  const { data, error } = usePolling(/^\s*\d/.test(value) && consoleApi('plain-setting', { name, value }), 0);
  return h('small', { role: 'status' }, error?.message ?? (data && `That is ${formatDuration(Number(data.value))}.`));
}

/** Names a topic's own settings that have no effect. The topic exists, so a failure here must not read as its creation's. */
const idleSettings = (name) =>
  request('GET', consoleApi(path`topics/${name}/settings`)).then(
    ({ warnings }) => warnings,
    ({ status }) => (status === 403 ? [] : ['The node cannot tell yet whether these settings have an effect.']),
  );

export function createTopic() {
  confirmChange({
    title: 'Create a topic',
    effect: 'Creates an empty topic. Its Settings tab explains every setting.',
    verb: 'Create',
    fields: (field, values) => [
      field('name', 'Name', {
        required: true,
        maxLength: 249,
        hint: 'Letters, digits, dots, hyphens and underscores.',
      }),
      field('partitions', 'Partitions', {
        ...OPTIONAL_NUMBER,
        hint: 'How many members of a group can read at once. It can only grow.',
      }),
      field('replicas', 'Replicas', { ...OPTIONAL_NUMBER, hint: 'How many nodes store each partition.' }),
      field('cleanup.policy', 'Cleanup policy', {
        options: {
          '': 'Cluster default',
          delete: 'Delete old records',
          compact: 'Keep the last record of each key',
          'compact,delete': 'Both',
        },
      }),
      field('retention.ms', 'Retention', {
        placeholder: 'Cluster default',
        hint: 'Older records are deleted. A time such as 12h or 7d; -1 keeps them forever.',
      }),
      h(ReadTime, { name: 'retention.ms', value: values['retention.ms'] }),
      field('more', 'Other settings', { rows: 2, hint: 'One name=value on each line.' }),
    ],
    async run({ name, partitions, replicas, more, ...settings }) {
      const chosen = Object.entries(settings)
        .filter(([, value]) => value)
        .map(([key, value]) => ({ name: key, value }));
      if (/^\s*[\d.]+\s*$/.test(settings['retention.ms'])) throw new Error('Give the retention a unit, as in 7d or 500ms.');
      const all = [...chosen, ...parseSettings(more)];
      const twice = all.find((one, index) => all.findIndex((other) => other.name === one.name) < index);
      if (twice) throw new Error(`${twice.name} has two values. Remove one.`);
      await request('POST', clusterApi('topics'), {
        topic_name: name,
        partitions_count: Number(partitions) || undefined,
        replication_factor: Number(replicas) || undefined,
        configs: await Promise.all(all.map(withoutUnit)),
      });
      const warnings = more?.trim() ? await idleSettings(name) : [];
      // Another page would close the dialog.
      if (warnings.length) showResult(`The topic ${name} is created`, notice('warning', warnings.join(' ')));
      else navigate('topics', { name });
    },
  });
}

export function addPartitions({ name, partitions }) {
  confirmChange({
    title: `Add partitions to ${name}`,
    effect:
      'Keys then map to other partitions, so their order across the change is lost. Partitions cannot be removed.',
    verb: 'Add',
    initial: { total: partitions + 1 },
    fields: (field) => field('total', 'New total', { type: 'number', min: partitions + 1, required: true }),
    run: ({ total }) => request('PATCH', topicApi(name), { partitions_count: Number(total) }),
  });
}

export function changeSetting(topic, { name, value, documentation }, purpose) {
  const url = topicApi(topic, path`/configs/${name}`);
  confirmChange({
    title: `Change ${name}`,
    effect: `Applies to ${topic} at once, also to the records it holds. An empty value restores the default.`,
    verb: 'Change',
    initial: { value },
    lost: (values) => lossNotice(name, values.value, topic) && topic,
    fields: (field, values) => [
      purposeNotice(purpose),
      field('value', 'Value', { hint: documentation }),
      /\.(ms|bytes)$/.test(name) &&
        h('small', null, `A unit may follow the number, as in ${name.endsWith('.ms') ? '7d' : '1GiB'}.`),
      name.endsWith('.ms') && h(ReadTime, { name, value: values.value }),
      lossNotice(name, values.value, topic),
    ],
    async run(values) {
      if (!values.value) return request('DELETE', url);
      return request('PUT', url, { value: (await withoutUnit({ name, value: values.value })).value });
    },
  });
}
