import { parseSettings } from '../../core/format.js';
import { h } from '../../core/view.js';

const ACTIONS = { '': 'Keep', text: 'Replace with a text', removed: 'Remove' };

const isText = (value) => value && !value.truncated && ['text', 'json'].includes(value.format);

/** The form's first values for the headers of a record. */
export const headerValues = ({ headers }) =>
  Object.fromEntries(headers.map(({ value }, index) => [`headerText${index}`, isText(value) ? value.text : '']));

/** The inputs for each header of the original, and for new ones. */
export const headerFields = (field, values, original) => [
  original?.headers.map(({ name }, index) =>
    h(
      'div.columns',
      null,
      field(`header${index}`, `Header ${name}`, { options: ACTIONS }),
      values[`header${index}`] === 'text' && field(`headerText${index}`, `Text of ${name}`, { rows: 2 }),
    ),
  ),
  field('headers', original ? 'Further headers' : 'Headers', { rows: 2, hint: 'One name=value on each line.' }),
];

/** A header that is kept goes by its index, so that its bytes stay. So do those that the page does not show. */
export function headersOf(values, original) {
  const former = Array.from({ length: original?.header_count ?? 0 }, (_, index) => {
    const action = values[`header${index}`];
    if (action === 'text') return [{ name: original.headers[index].name, text: values[`headerText${index}`] }];
    return action === 'removed' ? [] : [{ same: index }];
  });
  return [...former.flat(), ...parseSettings(values.headers).map(({ name, value }) => ({ name, text: value }))];
}
