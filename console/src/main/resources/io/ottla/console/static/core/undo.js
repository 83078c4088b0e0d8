import { consoleApi, request, session } from './api.js';
import { parseExactly } from './format.js';

const MAX_UNDOS = 10;

const storageKey = (group) => JSON.stringify(['ottla.undos', session.get().cluster_id, session.get().user, group]);
const stored = (group) => parseExactly(sessionStorage.getItem(storageKey(group)) ?? '[]');
const store = (group, undos) => sessionStorage.setItem(storageKey(group), JSON.stringify(undos.slice(-MAX_UNDOS)));
const commit = (group, changes) => request('POST', consoleApi('group/offsets', { group }), { changes });

/** The changes that undo this user's last reset of the group in this tab, or null. Earlier resets follow it. */
export const storedUndo = (group) => stored(group).at(-1) ?? null;

export const forgetUndos = (group) => sessionStorage.removeItem(storageKey(group));

/** Stores the undo first, because the commit may succeed while its response is lost. */
export async function applyReset(group, changes) {
  const earlier = stored(group);
  const undo = changes.map((row) => ({ ...row, from: row.to, to: row.from }));
  const isRetry = JSON.stringify(undo) === JSON.stringify(earlier.at(-1));
  store(group, isRetry ? earlier : [...earlier, undo]);
  try {
    await commit(group, changes);
  } catch (error) {
    if (error.status >= 400 && error.status < 500) store(group, earlier);
    throw error;
  }
}

export async function undoReset(group) {
  await commit(group, storedUndo(group));
  store(group, stored(group).slice(0, -1));
}
