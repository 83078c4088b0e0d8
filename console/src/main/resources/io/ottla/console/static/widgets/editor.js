import { jsonFault, lineOfRefusal, settingFaults } from '../core/places.js';
import { h, useEffect, useLayoutEffect, useRef, useState } from '../core/view.js';

const TYPING_PAUSE_MS = 600;
const MAX_MESSAGE_CHARS = 240;
const MAX_FAULTS = 20;
const LINE_REM = 1.4;

const shortened = (text) => (text.length > MAX_MESSAGE_CHARS ? `${text.slice(0, MAX_MESSAGE_CHARS)}…` : text);

function languageOf(code, text) {
  if (code !== 'settings') return code;
  return text.trimStart().startsWith('{') ? 'json' : 'properties';
}

/** A mistake of syntax comes first, because a refusal is then about the same one. */
function faultsOf({ code, value, refusal, faults = [] }) {
  const syntax = languageOf(code, value) === 'json' && jsonFault(value);
  if (syntax) return [syntax];
  if (!refusal) return faults;
  if (code === 'settings') return settingFaults(value, refusal);
  const line = lineOfRefusal(value, refusal);
  return line ? [{ line, message: refusal }] : [];
}

/**
 * A form's control for code. It is a text area if the library cannot be loaded.
 *
 * - `code`: `json`, `protobuf`, `settings` (properties or JSON) or `text`.
 * - `refusal`: why the node refused this text. It is shown at the line that it names.
 * - `faults`: further `{ line, message }`.
 */
export function Editor(props) {
  const { id, label, code, value, rows, refusal, faults, onInput } = props;
  const host = useRef();
  const [editor, setEditor] = useState(null);
  const [failed, setFailed] = useState(false);
  useLayoutEffect(() => {
    let created;
    let closed = false;
    import('./codemirror.js').then(
      ({ createEditor }) => {
        if (closed) return;
        created = createEditor(host.current, { label, text: value, onChange: (text) => onInput({ target: { value: text } }) });
        if (host.current.closest('form').querySelector('.field').contains(host.current)) created.focus();
        setEditor(created);
      },
      () => setFailed(true),
    );
    return () => {
      closed = true;
      created?.destroy();
    };
  }, []);
  useLayoutEffect(() => editor?.setText(value), [editor, value]);
  const language = languageOf(code, value);
  useEffect(() => editor?.setLanguage(language), [editor, language]);
  useEffect(() => {
    const answered = Boolean(refusal || faults?.length);
    const show = () => {
      const found = faultsOf(props).slice(0, MAX_FAULTS);
      editor?.setFaults(found.map(({ line, message }) => ({ line, message: shortened(message) })), answered);
    };
    const timer = setTimeout(show, answered ? 0 : TYPING_PAUSE_MS);
    return () => clearTimeout(timer);
  }, [editor, code, value, refusal, faults]);
  if (failed) return h('textarea', { id, rows, value, onInput, spellcheck: false });
  // Preact leaves a style alone that has not changed, so the user's own height stays.
  return h('div.editor', { ref: host, style: { height: `${rows * LINE_REM + 0.8}rem` } });
}
