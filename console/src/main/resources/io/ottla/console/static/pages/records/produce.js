import { consoleApi, path, request } from '../../core/api.js';
import { indentJson } from '../../core/format.js';
import { usePolling } from '../../core/polling.js';
import { h, useEffect, useRef } from '../../core/view.js';
import { headerFields, headersOf, headerValues } from './headers.js';
import { loaded, notice } from '../../widgets/blocks.js';
import { confirmChange } from '../../widgets/dialog.js';
import { jsonView } from '../../widgets/json.js';

const PARTS = ['Key', 'Value'];
const FORMATS = {
  schema: 'JSON, encoded with a schema',
  text: 'Text',
  json: 'JSON',
  int: 'Int, 4 bytes',
  long: 'Long, 8 bytes',
  double: 'Double, 8 bytes',
  uuid: 'UUID, 16 bytes',
  hex: 'Hex',
  base64: 'Base64',
  null: 'Null',
};
const SAME = { same: 'As in the original' };
const SAMPLE_TIMEOUT_MS = 5000;

const sampleUrl = (subject, version, message) => consoleApi('sample', { subject, version, message });

/** Each subject has messages of its own. */
const messageField = (values, part) => `${part}Message of ${values[`${part}Subject`]}`;
const usualSubject = (topic, part) => `${topic}-${part.toLowerCase()}`;

/** Warns that a subject's schema will not be used, if there is one or may be one. */
export const unusedSchemaNotice = (subject, sample) =>
  (sample?.schema || sample?.denied) &&
  notice(
    'warning',
    sample.denied ? `You may not see whether the subject ${subject} exists.` : `The subject ${subject} exists.`,
    'Consumers that expect its schema may not be able to read this.',
  );

/** Shows the schema that will be used, or warns that the topic's schema will not be. */
function SchemaHint({ subject, version, message, used }) {
  const result = usePolling(sampleUrl(subject, version, message), 0);
  if (!used) return unusedSchemaNotice(subject, result.data);
  return loaded(result, ({ schema, text, problem }) =>
    schema
      ? h('details', null, h('summary', null, `Sample of version ${schema.version}`), jsonView(text))
      : notice('warning', problem),
  );
}

/** The choice among the messages of a Protobuf schema that has several. A text that is still the sample follows it. */
function MessageChoice({ subject, version, message, select, text, setText }) {
  const sample = usePolling(sampleUrl(subject, version, message), 0).data?.text;
  const former = useRef();
  useEffect(() => {
    if (!sample) return;
    if (former.current !== undefined && text === former.current) setText(indentJson(sample));
    former.current = indentJson(sample);
  }, [sample]);
  const [first, ...others] = usePolling(sampleUrl(subject, version), 0).data?.messages ?? [];
  return others.length > 0 && select(first, [first, ...others]);
}

/** Enter must neither add a line break to a key, nor send the record. */
const ONE_LINE = { autocomplete: 'off', onKeyDown: (event) => event.key === 'Enter' && event.preventDefault() };

function textField(field, part, format, original) {
  const isJson = format === 'schema' || format === 'json';
  if (part === 'Key' && !isJson && !/[\r\n]/.test(original?.key?.text)) return field(part, part, ONE_LINE);
  return field(part, part, { rows: 8, code: isJson ? 'json' : 'text', refusedAs: RegExp(`^${part}: |\\bThe ${part} `, 'i') });
}

function inputs(field, values, part, original) {
  const format = values[`${part}Format`];
  const subject = values[`${part}Subject`];
  const typed = format !== 'null' && format !== 'same';
  const usual = usualSubject(values.topic.trim(), part);
  const used = { schema: subject, same: original?.[part.toLowerCase()]?.schema?.subject }[format];
  const schema = original?.[part.toLowerCase()]?.schema;
  const own = schema?.subject === subject ? schema?.version : undefined;
  const version = values[`${part}Version`] || own;
  const message = values[messageField(values, part)];
  const select = (first, options) =>
    field(messageField(values, part), `${part} message`, { options, value: message ?? first });
  const setText = (text) => field.set(part, text);
  const isPlain = format === 'json' && values[`${part}IsPlain`];
  return h(
    'div.stack',
    null,
    field(`${part}Format`, `${part} format`, { options: { ...(original && SAME), ...FORMATS } }),
    format === 'schema' && field(`${part}Subject`, `${part} subject`, { required: true }),
    format === 'schema' &&
      field(`${part}Version`, `${part} version`, { type: 'number', min: 1, placeholder: own ?? 'Newest' }),
    format === 'schema' && subject && h(MessageChoice, { subject, version, message, select, text: values[part], setText }),
    typed && textField(field, part, format, original),
    format === 'schema' && subject && h(SchemaHint, { subject, version, message, used: true }),
    format !== 'null' && used !== usual && !isPlain && h(SchemaHint, { subject: usual }),
  );
}

/** What was not edited keeps its bytes, and what was edited keeps its schema. */
function draftOf(values, part, initial, original) {
  const [format, subject, text] = [values[`${part}Format`], values[`${part}Subject`], values[part]];
  const kept = (name) => original && values[name] === initial[name];
  if (format === 'null') return null;
  const version = Number(values[`${part}Version`]) || undefined;
  const names = [`${part}Format`, `${part}Subject`, messageField(values, part), part];
  if (!version && names.every(kept)) return { format: 'same' };
  const schema = kept(`${part}Subject`) ? original[part.toLowerCase()]?.schema : null;
  return { format, text, subject, version, schema_id: schema?.id, message: values[messageField(values, part)] };
}

/** The node keeps the partition of a record whose topic and key are unchanged. */
const keepsPlace = (values, initial, original) =>
  values.topic.trim() === original?.topic &&
  (draftOf(values, 'Key', initial, original)?.format === 'same' || (values.KeyFormat === 'null' && !original.key));

function produce(title, initial, original) {
  confirmChange({
    title,
    effect: 'Appends one record. Consumers see it at once, and it cannot be taken back.',
    verb: 'Produce',
    wide: true,
    initial,
    fields: (field, values) => [
      h(
        'div.columns',
        null,
        original && field('topic', 'Topic', { required: true }),
        field('partition', 'Partition', {
          type: 'number',
          min: 0,
          placeholder: keepsPlace(values, initial, original) ? `${original.partition}, as before` : 'Chosen by the key',
        }),
      ),
      h(
        'div.columns',
        null,
        PARTS.map((part) => inputs(field, values, part, original)),
      ),
      original && field('headersFormat', 'Headers of the record', { options: { ...SAME, typed: 'Edited' } }),
      values.headersFormat === 'typed' && headerFields(field, values, original),
    ],
    async run(values) {
      const written = await request('POST', consoleApi(path`topics/${values.topic.trim()}/records`), {
        partition: values.partition ? Number(values.partition) : null,
        key: draftOf(values, 'Key', initial, original),
        value: draftOf(values, 'Value', initial, original),
        headers: values.headersFormat === 'typed' ? headersOf(values, original) : null,
        source: original && { topic: original.topic, partition: original.partition, offset: original.offset },
      });
      return `Written to partition ${written.partition} at offset ${written.offset}.`;
    },
  });
}

/** A topic's subject is chosen at once, with a sample. The form reports a registry that does not answer. */
export async function produceRecord({ name }, contract) {
  const initial = { topic: name, headersFormat: 'typed', ValueIsPlain: Boolean(contract?.json) };
  const prepare = async (part) => {
    const subject = initial[`${part}IsPlain`] ? contract.json : usualSubject(name, part);
    const sample = await request('GET', sampleUrl(subject), undefined, AbortSignal.timeout(SAMPLE_TIMEOUT_MS)).catch(
      () => null,
    );
    const plain = part === 'Key' ? 'null' : 'text';
    initial[`${part}Format`] = sample?.schema || (!sample && part === 'Value') ? 'schema' : plain;
    if (initial[`${part}IsPlain`]) initial[`${part}Format`] = 'json';
    initial[`${part}Subject`] = subject;
    initial[part] = indentJson(sample?.text ?? '');
  };
  await Promise.all(PARTS.map(prepare));
  produce(`Produce to ${name}`, initial);
}

/** A guess is not offered for editing, because its text may be another number than the record means. */
const isEditable = (payload) => payload && !payload.truncated && !payload.guess;

function formatOf(payload) {
  if (!payload) return 'null';
  if (!isEditable(payload) || payload.format === 'internal') return 'same';
  return payload.schema ? 'schema' : payload.format;
}

/** A topic that Ottla needs is not offered as the target. */
export function produceAgain({ summary: { name }, purpose }, record) {
  const initial = { topic: purpose ? '' : name, headersFormat: 'same', ...headerValues(record) };
  for (const part of PARTS) {
    const payload = record[part.toLowerCase()];
    initial[`${part}Format`] = formatOf(payload);
    initial[`${part}Subject`] = payload?.schema?.subject ?? usualSubject(name, part);
    initial[messageField(initial, part)] = payload?.schema?.message ?? undefined;
    initial[part] = !isEditable(payload) ? '' : payload.format === 'text' ? payload.text : indentJson(payload.text);
  }
  produce('Produce again', initial, { ...record, topic: name });
}
