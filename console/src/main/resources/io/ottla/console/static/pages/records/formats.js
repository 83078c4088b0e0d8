import { querySelect } from '../../widgets/form.js';

const NUMBERS = { int: 'int', long: 'long', double: 'double', uuid: 'UUID' };
const labelled = (part) =>
  Object.fromEntries(
    Object.entries({ auto: 'decoded', schema: 'by schema', text: 'text', hex: 'hex', ...NUMBERS }).map(([id, label]) => [
      id,
      `${part}: ${label}`,
    ]),
  );

/** The formats that the page's URL asks for. */
export const formatsOf = ({ format = 'auto', key_format = format, value_format = format, context }) => ({
  key_format,
  value_format,
  ...(context && { context }),
});

/** The choice of a context appears once a record could be of several. */
function contextSelect({ context }, records) {
  const possible = records.flatMap(({ key, value }) => [...(key?.contexts ?? []), ...(value?.contexts ?? [])]);
  const options = [...possible, context].filter(Boolean).map((name) => [name, `Context: ${name}`]);
  return (
    options.length > 0 &&
    querySelect('Context of the schemas', 'context', context ?? '', { '': 'Context: any', ...Object.fromEntries(options) })
  );
}

export const formatSelects = (formats, records) => [
  querySelect('Show keys as', 'key_format', formats.key_format, labelled('Key')),
  querySelect('Show values as', 'value_format', formats.value_format, labelled('Value')),
  contextSelect(formats, records),
];
