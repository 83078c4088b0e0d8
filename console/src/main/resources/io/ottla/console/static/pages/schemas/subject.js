import { path } from '../../core/api.js';
import { usePolling, useRight } from '../../core/polling.js';
import { h } from '../../core/view.js';
import { changeCompatibility, deleteSubject, deleteVersion } from './changes.js';
import { versionDetails } from './details.js';
import { diffView } from './diff.js';
import { registerSchema } from './register.js';
import { schemaView } from './text.js';
import { UsersCard } from './users.js';
import {
  badge,
  button,
  card,
  dangerButton,
  figures,
  loaded,
  notice,
  pageHeader,
  primaryButton,
} from '../../widgets/blocks.js';
import { querySelect } from '../../widgets/form.js';
import { menu } from '../../widgets/menu.js';

const useVersion = (name, version) => usePolling(version && path`subjects/${name}/versions/${version}?deleted=true`, 0);

/** All versions of a subject, and those that are not deleted. The registry answers 404 if it has none of a kind. */
function useVersions(name) {
  const all = usePolling(path`subjects/${name}/versions?deleted=true`, 15_000);
  const live = usePolling(all.data && path`subjects/${name}/versions`, 15_000);
  const kept = live.error?.status === 404 ? [] : live.data;
  return { data: kept && all.data && { all: all.data, live: kept }, error: all.error ?? (kept ? undefined : live.error) };
}

export function SubjectPage({ name, query }) {
  const mayWrite = useRight('WRITE', { subject: name });
  const mayDelete = useRight('DELETE', { subject: name });
  const mayConfigure = useRight('ALTER_CONFIGS', { subject: name });
  const versions = useVersions(name);
  const { all = [], live = [] } = versions.data ?? {};
  const mode = usePolling(path`config/${name}?defaultToGlobal=true`, 15_000).data?.compatibilityLevel;
  const usual = live.length > 0 ? live : all;
  const { right = usual.at(-1), left = usual.findLast((version) => version < right) ?? right } = query;
  const before = useVersion(name, left);
  const after = useVersion(name, right);
  const isDeleted = (version) => all.includes(Number(version)) && !live.includes(Number(version));
  const choices = Object.fromEntries(all.map((one) => [one, isDeleted(one) ? `${one} (deleted)` : one]));
  return [
    pageHeader(
      name,
      'Subject',
      mayWrite && after.data && primaryButton('New version', () => registerSchema(after.data)),
      versions.data &&
        menu(
          mayConfigure && button('Change compatibility mode', () => changeCompatibility(name, mode)),
          mayDelete && [
            dangerButton('Delete version', () => deleteVersion(name, choices, right, isDeleted(right))),
            dangerButton('Delete subject', () => deleteSubject(name, all, live)),
          ],
        ),
    ),
    loaded(versions, () => [
      isDeleted(right) &&
        notice(
          'warning',
          live.length > 0 ? `Version ${right} is deleted.` : 'This subject is deleted.',
          'Its records can still be decoded. Producers cannot look it up.',
        ),
      figures({
        Type: after.data ? badge(after.data.schemaType ?? 'AVRO') : '–',
        'Compatibility mode': mode ? badge(mode) : '–',
        Versions: [live.length, all.length > live.length && h('small', null, ` and ${all.length - live.length} deleted`)],
        'Schema id': after.data?.id ?? '–',
      }),
      all.length > 1 &&
        card(
          'Versions',
          [
            'Compare',
            querySelect('Left version', 'left', left, choices),
            'with',
            querySelect('Right version', 'right', right, choices),
          ],
          left !== right && loaded(before, (one) => loaded(after, (other) => diffView(one, other))),
        ),
      card(
        `Version ${right}`,
        null,
        loaded(after, (found) => h('div.padded', null, schemaView(found))),
      ),
      after.data && versionDetails(after.data),
      after.data && h(UsersCard, { ...after.data, subject: name, deleted: isDeleted(right) }),
    ]),
  ];
}
