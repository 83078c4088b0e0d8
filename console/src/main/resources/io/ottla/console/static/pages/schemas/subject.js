import { path } from '../../core/api.js';
import { usePolling, useRight } from '../../core/polling.js';
import { h } from '../../core/view.js';
import { changeCompatibility, deleteSubject, deleteVersion } from './changes.js';
import { versionDetails } from './details.js';
import { diffView } from './diff.js';
import { registerSchema } from './register.js';
import { badge, button, card, dangerButton, figures, loaded, pageHeader, primaryButton } from '../../widgets/blocks.js';
import { querySelect } from '../../widgets/form.js';
import { jsonView } from '../../widgets/json.js';
import { menu } from '../../widgets/menu.js';

const useVersion = (name, version) => usePolling(version && path`subjects/${name}/versions/${version}`, 0);

export function SubjectPage({ name, query }) {
  const mayWrite = useRight('WRITE', { subject: name });
  const mayDelete = useRight('DELETE', { subject: name });
  const mayConfigure = useRight('ALTER_CONFIGS', { subject: name });
  const versions = usePolling(path`subjects/${name}/versions`, 15_000);
  const level = usePolling(path`config/${name}?defaultToGlobal=true`, 0).data?.compatibilityLevel;
  const { right = versions.data?.at(-1), left = versions.data?.at(-2) ?? right } = query;
  const before = useVersion(name, left);
  const after = useVersion(name, right);
  return [
    pageHeader(
      name,
      'Subject',
      mayWrite && after.data && primaryButton('New version', () => registerSchema(after.data)),
      versions.data &&
        menu(
          mayConfigure && button('Change compatibility', () => changeCompatibility(name, level)),
          mayDelete && [
            dangerButton('Delete version', () => deleteVersion(name, versions.data, right)),
            dangerButton('Delete subject', () => deleteSubject(name, versions.data)),
          ],
        ),
    ),
    loaded(versions, (all) => [
      figures({
        Type: after.data ? badge(after.data.schemaType ?? 'AVRO') : '–',
        Compatibility: level ? badge(level) : '–',
        Versions: all.length,
        'Schema id': after.data?.id ?? '–',
      }),
      all.length > 1 &&
        card(
          'Versions',
          [
            'Compare',
            querySelect('Left version', 'left', left, all),
            'with',
            querySelect('Right version', 'right', right, all),
          ],
          loaded(before, (one) => loaded(after, (other) => diffView(one, other))),
        ),
      card(
        `Version ${right}`,
        null,
        loaded(after, ({ schema }) => h('div.padded', null, jsonView(schema))),
      ),
      after.data && versionDetails(after.data),
    ]),
  ];
}
