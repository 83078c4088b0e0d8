// The only file that knows CodeMirror. It is loaded when the first editor opens.
import { defaultKeymap, history, historyKeymap } from '../modules/codemirror__commands.js';
import {
  HighlightStyle,
  StreamLanguage,
  bracketMatching,
  indentOnInput,
  syntaxHighlighting,
} from '../modules/codemirror__language.js';
import { Compartment, EditorState, StateEffect, StateField } from '../modules/codemirror__state.js';
import { Decoration, EditorView, WidgetType, keymap, lineNumbers } from '../modules/codemirror__view.js';
import { tags } from '../modules/lezer__highlight.js';
import { json } from '../modules/mode-javascript.js';
import { properties } from '../modules/mode-properties.js';
import { protobuf } from '../modules/mode-protobuf.js';

const LANGUAGES = {
  json: StreamLanguage.define({ ...json, tokenTable: { property: tags.propertyName } }),
  properties: StreamLanguage.define(properties),
  protobuf: StreamLanguage.define(protobuf),
};

const COLOURS = HighlightStyle.define([
  { tag: [tags.string, tags.quote], color: 'var(--good)' },
  { tag: [tags.propertyName, tags.keyword, tags.definition(tags.variableName)], color: 'var(--second)' },
  { tag: [tags.number, tags.atom, tags.bool, tags.null], color: 'var(--warning)' },
  { tag: tags.comment, color: 'var(--muted)' },
]);

const tint = (colour, percent) => `color-mix(in srgb, var(${colour}) ${percent}%, transparent)`;
const THEME = EditorView.theme({
  '&': { height: '100%' },
  '&.cm-focused': { outline: 'none' },
  '.cm-scroller': { font: '0.9rem/1.55 var(--mono)' },
  '.cm-content': { caretColor: 'var(--text)' },
  '.cm-gutters': { background: 'var(--raised)', color: 'var(--muted)', border: 'none' },
  '&.cm-focused .cm-matchingBracket': { background: tint('--accent', 25) },
  '.faulty': { background: tint('--critical', 12) },
  '.fault': { padding: '0.15rem 0.5rem', borderLeft: '3px solid', color: 'var(--critical)' },
});

class Fault extends WidgetType {
  constructor(message) {
    super();
    this.message = message;
  }

  eq(other) {
    return other.message === this.message;
  }

  toDOM() {
    return Object.assign(document.createElement('div'), { className: 'fault', role: 'note', textContent: this.message });
  }
}

const showFaults = StateEffect.define();
const FAULTS = StateField.define({
  create: () => Decoration.none,
  update: (shown, change) =>
    change.effects.find((effect) => effect.is(showFaults))?.value ?? (change.docChanged ? Decoration.none : shown),
  provide: (field) => EditorView.decorations.from(field),
});

/** Chromium gives text that replaces coloured text an inline style, which the content policy refuses with an error. */
const REPLACE_SELECTION = EditorView.domEventHandlers({
  beforeinput({ inputType, data }, view) {
    if (inputType !== 'insertText' || data === null || view.state.selection.main.empty) return false;
    view.dispatch(view.state.replaceSelection(data), { userEvent: 'input.type', scrollIntoView: true });
    return true;
  },
});

/** The editor lives in a shadow root. There its styles need no style element, which the content policy forbids. */
export function createEditor(host, { label, text, onChange }) {
  const root = host.attachShadow({ mode: 'open' });
  const language = new Compartment();
  const view = new EditorView({
    root,
    parent: root,
    doc: text,
    extensions: [
      // CR stays a character of a text that has it, so unedited lines keep their ends.
      text.includes('\r') ? EditorState.lineSeparator.of('\n') : [],
      lineNumbers(),
      history(),
      indentOnInput(),
      bracketMatching(),
      keymap.of([...defaultKeymap, ...historyKeymap]),
      syntaxHighlighting(COLOURS),
      language.of([]),
      THEME,
      FAULTS,
      REPLACE_SELECTION,
      EditorView.lineWrapping,
      EditorView.contentAttributes.of({ 'aria-label': label }),
      EditorView.updateListener.of((update) => update.docChanged && onChange(update.state.doc.toString())),
    ],
  });
  return {
    focus: () => view.focus(),
    destroy: () => view.destroy(),
    setText(wanted) {
      const { doc } = view.state;
      if (wanted !== doc.toString()) view.dispatch({ changes: { from: 0, to: doc.length, insert: wanted } });
    },
    setLanguage: (name) => view.dispatch({ effects: language.reconfigure(LANGUAGES[name] ?? []) }),
    /** Marks lines, with each message below its line. With `reveal`, it scrolls to the first. */
    setFaults(faults, reveal) {
      const { doc } = view.state;
      const lines = faults.map(({ line }) => doc.line(Math.min(Math.max(line, 1), doc.lines)));
      const marks = lines.flatMap(({ from, to }, index) => [
        Decoration.line({ class: 'faulty' }).range(from),
        Decoration.widget({ widget: new Fault(faults[index].message), block: true, side: 1 }).range(to),
      ]);
      const scroll = reveal && lines.length > 0 ? [EditorView.scrollIntoView(lines[0].from, { y: 'center' })] : [];
      view.dispatch({ effects: [showFaults.of(Decoration.set(marks, true)), ...scroll] });
    },
  };
}
