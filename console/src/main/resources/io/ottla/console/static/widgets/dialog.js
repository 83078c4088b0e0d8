import { request } from '../core/api.js';
import { refreshAll, usePolling } from '../core/polling.js';
import { route } from '../core/router.js';
import { createStore, h, useEffect, useLayoutEffect, useRef, useState } from '../core/view.js';
import { button, loaded, notice } from './blocks.js';
import { ClusterTag } from './cluster.js';
import { useForm } from './form.js';

const TOAST_MS = 6000;
const pending = createStore(null);
const toast = createStore(null);

/**
 * Asks once before a change. Every change in the console goes through here.
 *
 * - `title`, `effect`, `verb`, `danger`: the question, what will happen, and the button.
 * - `initial`, `fields(field, values, dryRunResult)`: the inputs, if any.
 * - `edits`: the URL of what the dialog changes, if it is prefilled. `initial` is then a function of the URL's data.
 *   The dialog loads it when it opens, and refuses to save if it has changed since.
 * - `dryRun(values)`: optional first step. It returns `{ view, blocked, ... }`; an edit discards it.
 * - `lost`: the name of what the change destroys. The user must type it. A function of the values, or a dry run's
 *   result, may name it too.
 * - `run(values, dryRunResult, firstValues)`: makes the change, and may return the message to show.
 */
export const confirmChange = (change) => pending.set(change);

/** Shows what the user must read after a change. It stays until it is closed. */
export const showResult = (title, view) => pending.set({ title, view });

/** A native modal dialog, which traps the focus and closes on Escape. */
export function Modal({ title, wide, tag, onClose, children }) {
  const element = useRef();
  useLayoutEffect(() => {
    const opener = document.activeElement;
    element.current.showModal();
    return () => queueMicrotask(() => opener?.focus());
  }, []);
  return h(
    'dialog',
    { ref: element, class: wide && 'wide', 'aria-label': title, onClose },
    h('div.stack', null, h('header.spread', null, h('h2', null, title), tag), children),
  );
}

const closing = (change) => () => pending.get() === change && pending.set(null);

async function requireUnchanged({ edits, initial }, first) {
  if (JSON.stringify(initial(await request('GET', edits))) !== JSON.stringify(first))
    throw new Error('This has changed since the dialog opened, so nothing was saved. Open it again.');
}

function Question({ change, initial }) {
  const { title, effect, verb, danger, fields, dryRun, run } = change;
  const [first] = useState(initial ?? {});
  const form = useForm(first);
  const [escaped, setEscaped] = useState(null);
  const typed = useForm();
  const [tried, setTried] = useState(null);
  const plan = tried?.values === form.values ? tried : null;
  const lost = plan?.lost ?? (typeof change.lost === 'function' ? change.lost(form.values) : change.lost);
  const needsDryRun = dryRun && (!plan || plan.blocked);
  const needsName = lost !== undefined && !needsDryRun;
  const unconfirmed = needsName && typed.values.name?.trim() !== lost.trim();
  const close = closing(change);
  async function proceed(values) {
    if (needsDryRun) {
      setTried({ ...(await dryRun(values)), values });
      return;
    }
    if (change.edits) await requireUnchanged(change, first);
    const message = await run(values, plan, first);
    toast.set({ text: typeof message === 'string' ? message : `${title}: done.` });
    close();
    refreshAll();
  }
  // The second click of a double click must not confirm the dry run that the first one started.
  const onClick = (event) => event.detail > 1 && event.preventDefault();
  function onKeyDown(event) {
    const hasText = form.values !== first && event.currentTarget.querySelector('.editor, textarea');
    if (event.key !== 'Escape' || !hasText || escaped === form.values) return;
    event.preventDefault();
    setEscaped(form.values);
  }
  return h(
    'form.stack',
    { onSubmit: form.submit(proceed), onKeyDown },
    h('p.muted', null, effect),
    fields?.(form.field, form.values, plan),
    plan?.view,
    needsName && typed.field('name', 'Type the name to confirm', { hint: lost, autocomplete: 'off' }),
    form.problem,
    escaped === form.values && notice('warning', 'Press Escape again to discard what you have typed.'),
    h(
      'footer.row',
      null,
      button('Cancel', close),
      h(
        'button.primary',
        { class: danger && !needsDryRun && 'critical', disabled: form.busy || unconfirmed, onClick },
        needsDryRun ? 'Dry run' : verb,
      ),
    ),
  );
}

function Confirmation({ change }) {
  const { title, wide, edits, initial } = change;
  const current = usePolling(edits, 0);
  return h(
    Modal,
    { title, wide, tag: h(ClusterTag), onClose: closing(change) },
    edits ? loaded(current, (data) => h(Question, { change, initial: initial(data) })) : h(Question, { change, initial }),
  );
}

function Result({ change }) {
  const close = closing(change);
  return h(Modal, { title: change.title, onClose: close }, change.view, h('footer.row', null, button('Close', close)));
}

/** A popover that is shown last lies above the open dialogs. */
function Toast() {
  const message = toast.use();
  const element = useRef();
  useEffect(() => {
    element.current.togglePopover(false);
    element.current.togglePopover(true);
    const timer = setTimeout(() => toast.set(null), TOAST_MS);
    return () => clearTimeout(timer);
  }, [message]);
  return h('div.toast', { ref: element, role: 'status', popover: 'manual' }, message?.text);
}

export function Overlays() {
  const change = pending.use();
  const { page, query } = route.use();
  useLayoutEffect(() => () => pending.set(null), [page, query.name]);
  return [change && h(change.run ? Confirmation : Result, { key: change.title, change }), h(Toast)];
}
