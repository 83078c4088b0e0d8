import { consoleApi, request } from './api.js';
import { createStore, useEffect, useState } from './view.js';

const RETRY_MS = 2000;
const MAX_RETRY_MS = 30_000;
const READ_TIMEOUT_MS = 20_000;
const changes = createStore(0);

/** Reloads everything on the page, after a change. */
export const refreshAll = () => changes.set(changes.get() + 1);

/** A number that each change raises. What a page loads by other means than `usePolling` must follow it. */
export const useRevision = () => changes.use();

/**
 * Loads a URL every `intervalMs` (0: once) while the tab is visible, and retries after failures.
 * Returns `{ data, error }`; the last data stays during an error. `next` and `merge` let a caller follow a cursor.
 */
export function usePolling(
  url,
  intervalMs = 3000,
  { next = () => url, merge = (_, fresh) => fresh, keep = false } = {},
) {
  const [state, setState] = useState({});
  const revision = useRevision();
  useEffect(() => {
    if (!url) return undefined;
    const stop = new AbortController();
    let timer;
    let timeouts = 0;
    let data = state.url === url ? state.data : undefined;
    async function load() {
      if (document.hidden) {
        document.addEventListener('visibilitychange', load, { once: true, signal: stop.signal });
        return;
      }
      let error;
      try {
        const signal = AbortSignal.any([stop.signal, AbortSignal.timeout(READ_TIMEOUT_MS)]);
        data = merge(data, await request('GET', data ? next(data) : url, undefined, signal));
      } catch (caught) {
        error = caught;
      }
      if (stop.signal.aborted) return;
      setState({ url, data, error });
      // A request that times out costs the node the most, so it is retried less and less often.
      timeouts = error?.timedOut || error?.status === 503 ? timeouts + 1 : 0;
      const delayMs = error ? Math.min(MAX_RETRY_MS, RETRY_MS * 2 ** Math.max(0, timeouts - 1)) : intervalMs;
      if (delayMs && error?.status !== 400 && error?.status !== 403) timer = setTimeout(load, delayMs);
    }
    load();
    return () => {
      stop.abort();
      clearTimeout(timer);
    };
  }, [url, intervalMs, revision]);
  return keep || state.url === url ? state : {};
}

/** A list that the node filters, sorts and pages. The old page stays until the new one has arrived. */
export const usePaged = (name, query) => usePolling(consoleApi(name, query), 3000, { keep: true });

/** Whether the user may ALTER, ALTER_CONFIGS, DELETE or WRITE a `{ group }`, a `{ subject }`, or by default the cluster. */
export const useRight = (operation, resource = {}) =>
  usePolling(consoleApi('rights', resource), 30_000).data?.operations.includes(operation) ?? false;
