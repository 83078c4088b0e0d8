import { path, request } from '../../core/api.js';
import { formatAmount } from '../../core/format.js';
import { navigate } from '../../core/router.js';
import { notice } from '../../widgets/blocks.js';
import { confirmChange } from '../../widgets/dialog.js';

const MODES = {
  '': "The registry's default",
  BACKWARD: 'Backward: a new version reads records of the last one',
  BACKWARD_TRANSITIVE: 'Backward transitive: it reads those of all earlier ones',
  FORWARD: 'Forward: the last version reads records of a new one',
  FORWARD_TRANSITIVE: 'Forward transitive: all earlier ones read them',
  FULL: 'Full: backward and forward',
  FULL_TRANSITIVE: 'Full transitive: both, with all earlier versions',
  NONE: 'None: nothing is checked',
};
const KINDS = { '': 'Soft: the ids still decode records', true: 'Permanent' };

export function changeCompatibility(subject, mode) {
  confirmChange({
    title: `Change the compatibility mode of ${subject}`,
    effect: 'New versions are checked in this mode. The existing ones stay.',
    verb: 'Change',
    initial: { compatibility: mode },
    fields: (field) => field('compatibility', 'Compatibility mode', { options: MODES }),
    async run(values) {
      if (values.compatibility) return request('PUT', path`config/${subject}`, values);
      return unsetMode(subject);
    },
  });
}

/** A deletion would also take the metadata and the rules. A configuration that stays inherits no mode, so it gets the default's. */
async function unsetMode(subject) {
  const own = await request('GET', path`config/${subject}`).catch(unless404);
  if (Object.keys(own ?? {}).every((name) => name === 'compatibilityLevel'))
    return request('DELETE', path`config/${subject}`).catch(unless404);
  const context = subject.match(/^:\.[^:]*:/)?.[0];
  const inherited = await request('GET', `${context ? path`config/${context}` : 'config'}?defaultToGlobal=true`);
  await request('PUT', path`config/${subject}`, { compatibility: inherited.compatibilityLevel });
  return `The subject has other settings too, so it cannot follow the default. Its mode is now ${inherited.compatibilityLevel}.`;
}

/** What is to be removed is not there. */
function unless404(error) {
  if (error.status !== 404) throw error;
}

/** The registry deletes permanently only what is soft-deleted. A retry finds that done. */
async function remove(url, permanent) {
  if (!permanent) return request('DELETE', url);
  await request('DELETE', url).catch(unless404);
  return request('DELETE', `${url}?permanent=true`);
}

const kindFields = (field, { permanent }) => [
  field('permanent', 'Deletion', { options: KINDS }),
  permanent &&
    notice(
      'warning',
      'Records with these schemas can no longer be decoded, unless another subject has the same schema.',
    ),
];

export function deleteSubject(subject, all, live) {
  confirmChange({
    title: `Delete ${subject}`,
    effect: 'The subject will be lost. Producers that look it up fail.',
    verb: 'Delete',
    danger: true,
    lost: subject,
    initial: { permanent: live.length === 0 ? 'true' : '' },
    fields: (field, values) => [
      kindFields(field, values),
      notice(null, `This deletes ${formatAmount((values.permanent ? all : live).length, 'version')}.`),
    ],
    run: ({ permanent }) => remove(path`subjects/${subject}`, permanent).then(() => navigate('schemas')),
  });
}

/** `versions` maps each number to its label. */
export function deleteVersion(subject, versions, chosen, softDeleted) {
  confirmChange({
    title: `Delete a version of ${subject}`,
    effect: 'The version will be lost. Producers that look it up fail, and new versions are not checked against it.',
    verb: 'Delete',
    danger: true,
    lost: subject,
    initial: { version: chosen, permanent: softDeleted ? 'true' : '' },
    fields: (field, values) => [field('version', 'Version', { options: versions }), kindFields(field, values)],
    async run({ version, permanent }) {
      await remove(path`subjects/${subject}/versions/${version}`, permanent);
      navigate('schemas', Object.keys(versions).length > 1 ? { name: subject } : {});
    },
  });
}
