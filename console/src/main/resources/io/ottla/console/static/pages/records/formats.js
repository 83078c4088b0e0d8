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
export const formatsOf = ({ format = 'auto', key_format = format, value_format = format }) => ({
  key_format,
  value_format,
});

export const formatSelects = (formats) => [
  querySelect('Show keys as', 'key_format', formats.key_format, labelled('Key')),
  querySelect('Show values as', 'value_format', formats.value_format, labelled('Value')),
];
