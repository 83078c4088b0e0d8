import { path, request } from '../../core/api.js';
import { indentJson, parseSettings, requireJson, toBase64 } from '../../core/format.js';
import { usePolling } from '../../core/polling.js';
import { h } from '../../core/view.js';
import { topicApi } from '../topics/changes.js';
import { codeBlock, loaded } from '../../widgets/blocks.js';
import { confirmChange } from '../../widgets/dialog.js';

const FORMATS = { STRING: 'Text', JSON: 'JSON', SCHEMA: 'JSON, encoded with a schema', BINARY: 'Base64', NULL: 'Null' };

function LatestSchema({ subject }) {
  return loaded(usePolling(path`subjects/${subject}/versions/latest`, 0), ({ version, schema }) =>
    h('details', null, h('summary', null, `Schema version ${version}`), codeBlock(indentJson(schema))),
  );
}

function inputs(field, values, part) {
  const format = values[`${part}Format`];
  const subject = values[`${part}Subject`];
  return h(
    'div.stack',
    null,
    field(`${part}Format`, `${part} format`, { options: FORMATS }),
    format === 'SCHEMA' && [
      field(`${part}Subject`, `${part} subject`, { required: true }),
      subject && h(LatestSchema, { subject }),
    ],
    format !== 'NULL' && field(part, part, { rows: 6 }),
  );
}

/** The key or the value as JSON text. The user's JSON is inserted unparsed, so that long numbers keep their digits. */
function encode(values, part) {
  const type = values[`${part}Format`];
  const data = values[part] ?? '';
  if (type === 'NULL') return 'null';
  if (type === 'STRING' || type === 'BINARY') return JSON.stringify({ type, data });
  const choice = type === 'JSON' ? '"type":"JSON"' : `"subject":${JSON.stringify(values[`${part}Subject`])}`;
  return `{${choice},"data":${requireJson(data, part)}}`;
}

export function produceRecord({ name, partitions }) {
  confirmChange({
    title: `Produce to ${name}`,
    effect: 'Appends one record. Consumers see it at once, and it cannot be taken back.',
    verb: 'Produce',
    wide: true,
    initial: { KeyFormat: 'NULL', ValueFormat: 'STRING', KeySubject: `${name}-key`, ValueSubject: `${name}-value` },
    fields: (field, values) =>
      h(
        'div.columns',
        null,
        inputs(field, values, 'Key'),
        inputs(field, values, 'Value'),
        field('partition', 'Partition', {
          type: 'number',
          min: 0,
          max: partitions - 1,
          placeholder: 'Chosen by the key',
        }),
        field('headers', 'Headers', { rows: 2, hint: 'One name=value on each line.' }),
      ),
    async run(values) {
      const headers = parseSettings(values.headers).map((header) => ({ ...header, value: toBase64(header.value) }));
      const partition = values.partition ? Number(values.partition) : null;
      const body = `{"partition_id":${partition},"headers":${JSON.stringify(headers)},"key":${encode(values, 'Key')},"value":${encode(values, 'Value')}}`;
      const written = await request('POST', topicApi(name, '/records'), body);
      return `Written to partition ${written.partition_id} at offset ${written.offset}.`;
    },
  });
}
