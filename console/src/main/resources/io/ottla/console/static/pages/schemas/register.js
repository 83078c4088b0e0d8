import { path, request } from '../../core/api.js';
import { indentJson, requireJson } from '../../core/format.js';
import { navigate } from '../../core/router.js';
import { h } from '../../core/view.js';
import { explainVerdict } from './verdict.js';
import { notice } from '../../widgets/blocks.js';
import { confirmChange } from '../../widgets/dialog.js';

const TYPES = { AVRO: 'Avro', JSON: 'JSON Schema', PROTOBUF: 'Protobuf' };

const body = ({ schema, schemaType, references }) => ({
  schema,
  schemaType,
  references: JSON.parse(requireJson(references || '[]', 'References')),
});

async function checkCompatibility(values) {
  // The check below reports whatever makes this look-up fail.
  const known = await request('POST', path`subjects/${values.subject.trim()}`, body(values)).catch(() => null);
  if (known) return { blocked: true, view: notice('warning', `This schema is version ${known.version} already.`) };
  const verdict = await request(
    'POST',
    path`compatibility/subjects/${values.subject.trim()}/versions?verbose=true`,
    body(values),
  );
  if (verdict.is_compatible) return { view: notice('good', 'The schema is compatible.') };
  const { title, findings, context } = explainVerdict(verdict.messages ?? [], values);
  return {
    blocked: true,
    faults: findings.filter(({ line }) => line),
    view: notice(
      'critical',
      title,
      findings.map(({ message }) => h('p', null, message)),
      context && h('p.muted', null, context),
    ),
  };
}

export function registerSchema({ subject, schema = '', schemaType = 'AVRO', references }) {
  confirmChange({
    title: 'Register a schema',
    effect: 'Adds a version to the subject. The dry run checks its compatibility and changes nothing.',
    verb: 'Register',
    wide: true,
    initial: { subject, schemaType, schema: indentJson(schema), references: JSON.stringify(references, null, 2) },
    fields: (field, values, plan) => [
      h(
        'div.columns',
        null,
        field('subject', 'Subject', { required: true, placeholder: 'orders-value' }),
        field('schemaType', 'Type', { options: TYPES }),
      ),
      field('schema', 'Schema', {
        rows: 14,
        code: values.schemaType === 'PROTOBUF' ? 'protobuf' : 'json',
        faults: plan?.faults,
      }),
      field('references', 'References', {
        rows: references?.length ? 7 : 2,
        code: 'json',
        refusedAs: /^References/,
        hint: 'Optional: [{"name": "shop.Price", "subject": "price", "version": 1}]',
      }),
    ],
    dryRun: checkCompatibility,
    async run(values) {
      const name = values.subject.trim();
      const { id } = await request('POST', path`subjects/${name}/versions`, body(values));
      navigate('schemas', { name });
      return `Registered with id ${id}.`;
    },
  });
}
