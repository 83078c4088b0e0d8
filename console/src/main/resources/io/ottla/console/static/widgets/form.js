import { changeQuery } from '../core/router.js';
import { h, useId, useState } from '../core/view.js';
import { notice } from './blocks.js';
import { Editor } from './editor.js';

function Field({ label, hint, options, suggestions, refusal, refusedAs = /^/, ...props }) {
  const id = useId();
  const control = { id, spellcheck: false, 'aria-describedby': hint ? `${id}-hint` : undefined, ...props };
  if (suggestions) Object.assign(control, { list: `${id}-list`, autocomplete: 'off' });
  return h(
    'div.field',
    null,
    h('label', { for: id }, label),
    props.code && h(Editor, { ...control, label, refusal: refusedAs.test(refusal) ? refusal : undefined }),
    options && h('select', control, optionsOf(options)),
    !props.code && !options && h(props.rows ? 'textarea' : 'input', control),
    suggestions && h('datalist', { id: `${id}-list` }, optionsOf(suggestions)),
    hint && h('small', { id: `${id}-hint` }, hint),
  );
}

function optionsOf(options) {
  const pairs = Array.isArray(options) ? options.map((value) => [value, value]) : Object.entries(options);
  return pairs.map(([value, text]) => h('option', { value }, text));
}

/** A select box for one parameter of the page's URL. */
export function querySelect(label, name, value, options) {
  return h(
    'select',
    { 'aria-label': label, value, onChange: (event) => changeQuery({ [name]: event.target.value }) },
    optionsOf(options),
  );
}

/**
 * The state of a form. `field` renders an input (with `suggestions`), a select box (`options`), a text area (`rows`) or
 * an editor (`rows` and `code`). An editor is shown the refusals of its text that match its `refusedAs`.
 * `field.set(name, value)` changes a value as the user would.
 */
export function useForm(initial = {}) {
  const [values, setValues] = useState(initial);
  const [{ busy, error, sent }, setProgress] = useState({});
  const set = (name, value) => setValues((old) => ({ ...old, [name]: value }));
  const field = (name, label, props) =>
    h(Field, {
      key: name,
      label,
      value: values[name] ?? '',
      onInput: ({ target }) => set(name, target.value),
      refusal: sent?.[name] === values[name] ? error?.message : undefined,
      ...props,
    });
  return {
    values,
    busy,
    problem: error && notice('critical', error.message),
    field: Object.assign(field, { set }),
    submit: (action) => async (event) => {
      event.preventDefault();
      if (busy) return;
      setProgress({ busy: true });
      try {
        await action(values);
        setProgress({});
      } catch (caught) {
        setProgress({ error: caught, sent: values });
      }
    },
  };
}
