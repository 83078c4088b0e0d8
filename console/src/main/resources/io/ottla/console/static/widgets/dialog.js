import { refreshAll } from '../core/polling.js';
import { route } from '../core/router.js';
import { createStore, h, useEffect, useLayoutEffect, useRef, useState } from '../core/view.js';
import { button } from './blocks.js';
import { ClusterTag } from './cluster.js';
import { useForm } from './form.js';

const TOAST_MS = 6000;
const pending = createStore(null);
const toast = createStore('');

/**
 * Asks once before a change. Every change in the console goes through here.
 *
 * - `title`, `effect`, `verb`, `danger`: the question, what will happen, and the button.
 * - `initial`, `fields(field, values, dryRunResult)`: the inputs, if any.
 * - `dryRun(values)`: optional first step. It returns `{ view, blocked, ... }`; an edit discards it.
 * - `lost`: the name of what the change destroys. The user must type it. A function of the values, or a dry run's
 *   result, may name it too.
 * - `run(values, dryRunResult)`: makes the change, and may return the message to show.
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

function Confirmation({ change }) {
  const { title, effect, verb, danger, wide, initial, fields, dryRun, run } = change;
  const form = useForm(initial);
  const typed = useForm();
  const [tried, setTried] = useState(null);
  const plan = tried?.values === form.values ? tried : null;
  const lost = plan?.lost ?? (typeof change.lost === 'function' ? change.lost(form.values) : change.lost);
  const needsDryRun = dryRun && (!plan || plan.blocked);
  const needsName = lost !== undefined && !needsDryRun;
  const unconfirmed = needsName && typed.values.name?.trim() !== lost.trim();
  const close = () => pending.get() === change && pending.set(null);
  async function proceed(values) {
    if (needsDryRun) {
      setTried({ ...(await dryRun(values)), values });
      return;
    }
    const message = await run(values, plan);
    toast.set(typeof message === 'string' ? message : `${title}: done.`);
    close();
    refreshAll();
  }
  // The second click of a double click must not confirm the dry run that the first one started.
  const onClick = (event) => event.detail > 1 && event.preventDefault();
  return h(
    Modal,
    { title, wide, tag: h(ClusterTag), onClose: close },
    h(
      'form.stack',
      { onSubmit: form.submit(proceed) },
      h('p.muted', null, effect),
      fields?.(form.field, form.values, plan),
      plan?.view,
      needsName && typed.field('name', 'Type the name to confirm', { hint: lost, autocomplete: 'off' }),
      form.problem,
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
    ),
  );
}

function Result({ change }) {
  const close = () => pending.get() === change && pending.set(null);
  return h(Modal, { title: change.title, onClose: close }, change.view, h('footer.row', null, button('Close', close)));
}

export function Overlays() {
  const change = pending.use();
  const message = toast.use();
  const { page, query } = route.use();
  useLayoutEffect(() => () => pending.set(null), [page, query.name]);
  useEffect(() => {
    const timer = setTimeout(() => toast.set(''), TOAST_MS);
    return () => clearTimeout(timer);
  }, [message]);
  return [change && h(change.run ? Confirmation : Result, { key: change.title, change }), h('div.toast', { role: 'status' }, message)];
}
