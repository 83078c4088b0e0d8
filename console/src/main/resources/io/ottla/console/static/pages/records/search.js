import { consoleApi, path, request } from '../../core/api.js';
import { useEffect, useMemo, useState } from '../../core/view.js';

const PAGE_ROWS = 50;
const MAX_LIVE_ROWS = 200;
const MAX_ROWS = 1000;
const LIVE_MS = 1500;
const RETRY_MS = 2000;
const MAX_RETRY_MS = 30_000;
const STEP_TIMEOUT_MS = 40_000;

export const isTail = ({ from }) => from === 'newest' || from === 'end';

const readStep = (topic, search, signal) =>
  request(
    'GET',
    consoleApi(path`topics/${topic}/records`, search),
    undefined,
    AbortSignal.any([signal, AbortSignal.timeout(STEP_TIMEOUT_MS)]),
  );

/** Yields the steps of a search, from the oldest record to those that were the last when it began. */
export async function* allSteps(topic, search, signal) {
  let place = isTail(search) ? { from: 'beginning' } : {};
  for (let more = true; more;) {
    const step = await readStep(topic, { ...search, ...place }, signal);
    if (step.offline.length > 0) throw new Error(`Partition ${step.offline.join(', ')} has no leader that answers.`);
    yield step;
    place = { ...place, cursor: step.cursor, until: step.until };
    more = step.more;
  }
}

/** Begins the rows anew. `cursor` is where the step after the last row starts. */
const begin = (tail) => (state, step) => ({
  wanted: state.wanted,
  last: step,
  rows: step.records,
  cursor: tail ? step.older : step.cursor,
  until: tail ? undefined : step.until,
  newer: step.cursor,
  scanned: step.scanned,
  undecoded: step.undecoded,
  first_undecoded: step.first_undecoded,
  incomparable: step.incomparable,
  unreadable: step.unreadable,
  deleted: step.deleted,
  absentField: step.absent_field,
  remaining: step.remaining,
});

const counted = (state, step) => ({
  ...state,
  last: step,
  error: undefined,
  failures: 0,
  scanned: state.scanned + step.scanned,
  undecoded: state.undecoded + step.undecoded,
  first_undecoded: state.first_undecoded ?? step.first_undecoded,
  incomparable: state.incomparable + step.incomparable,
  unreadable: state.unreadable + step.unreadable,
  deleted: state.deleted + step.deleted,
  absentField: step.scanned === 0 ? state.absentField : (state.absentField || state.scanned === 0) && step.absent_field,
});

function append(state, step) {
  const rows = [...state.rows, ...step.records];
  const excess = Math.max(0, rows.length - MAX_ROWS);
  return {
    ...counted(state, step),
    rows: rows.slice(excess),
    wanted: state.wanted - excess,
    passed: (state.passed ?? 0) + excess,
    cursor: step.cursor,
    remaining: step.remaining,
  };
}

/** The rows have no hidden gap: if the step skipped records, the older rows go. Rows that no longer fit are found by Older. */
function prepend(state, step) {
  if (step.skipped > 0) return begin(true)(state, step);
  const rows = [...step.records, ...state.rows];
  const ends = new Map(
    state.cursor
      .split(',')
      .filter(Boolean)
      .map((entry) => entry.split(':')),
  );
  const excess = rows.splice(Math.max(MAX_LIVE_ROWS, state.wanted));
  excess.reverse().forEach((row) => ends.set(String(row.partition), row.offset + 1));
  return {
    ...counted(state, step),
    rows,
    newer: step.cursor,
    cursor: Array.from(ends, (entry) => entry.join(':')).join(),
    remaining: state.remaining + excess.length,
  };
}

const isSearching = (state) =>
  !state.stopped && (!state.rows || (state.remaining > 0 && state.rows.length < state.wanted));

/** The next request: its query, how long it waits, and how its answer changes the state. */
function nextRequest(search, state, live) {
  const tail = isTail(search);
  if (state.error?.status === 400 || state.error?.status === 403) return null;
  if (!state.rows) return { query: {}, merge: begin(tail) };
  if (isSearching(state)) {
    const place = { ...(tail && { from: 'older' }), cursor: state.cursor, until: state.until };
    return { query: { ...place, limit: state.wanted - state.rows.length }, merge: append };
  }
  return (
    tail &&
    live && { query: { from: 'newest', cursor: state.newer, limit: MAX_LIVE_ROWS }, waitMs: LIVE_MS, merge: prepend }
  );
}

/** Searches until a page of rows is found or the end is reached, and then follows new records while `live`. Another `round` begins anew. */
export function useSearch(topic, search, live, round) {
  const first = useMemo(() => ({ wanted: search.from === 'end' ? 0 : PAGE_ROWS }), [round]);
  const [kept, keep] = useState({});
  const state = kept.first === first ? kept.state : first;
  const setState = (next) => keep({ first, state: next });
  useEffect(() => {
    const next = nextRequest(search, state, live);
    if (!next) return undefined;
    const stop = new AbortController();
    async function load() {
      if (document.hidden && next.waitMs) {
        document.addEventListener('visibilitychange', load, { once: true, signal: stop.signal });
        return;
      }
      const changed = await readStep(topic, { ...search, ...next.query }, stop.signal).then(
        (step) => next.merge(state, step),
        (error) => ({ ...state, error, failures: (state.failures ?? 0) + 1 }),
      );
      if (!stop.signal.aborted) setState(changed);
    }
    const backOffMs = Math.min(MAX_RETRY_MS, RETRY_MS * (state.error?.status === 503 ? 2 ** (state.failures - 1) : 1));
    const timer = setTimeout(load, state.error ? backOffMs : next.waitMs);
    return () => {
      stop.abort();
      clearTimeout(timer);
    };
  }, [state, live]);
  return {
    ...state,
    searching: isSearching(state),
    stop: () => setState({ ...state, stopped: true }),
    more: () => setState({ ...state, stopped: false, wanted: state.rows.length + PAGE_ROWS }),
  };
}
