import { formatAmount } from '../../core/format.js';

const COUNTS = ['undecoded', 'incomparable', 'guessed', 'unreadable', 'deleted'];

/** Adds a step to the doubts of the steps before it. What is held back is known from the first step, which fixes the ends. */
export const withDoubts = (earlier, step) => ({
  ...(earlier ?? step),
  ...Object.fromEntries(COUNTS.map((name) => [name, (earlier?.[name] ?? 0) + step[name]])),
  first_undecoded: earlier?.first_undecoded ?? step.first_undecoded,
  absent_field: earlier && !earlier.absent_field ? null : step.scanned === 0 ? earlier?.absent_field : step.absent_field,
});

const records = (count, rest) => count > 0 && `${formatAmount(count, 'record')} ${rest}`;

/** Why a search may have missed records, as sentences. */
export const missed = ({
  held_back: held,
  open_transactions: open,
  undecoded,
  first_undecoded: first,
  incomparable,
  deleted,
}) =>
  [
    held > 0 && `An open transaction holds back ${formatAmount(held, 'offset')} of partition ${open.join(', ')}.`,
    deleted > 0 && `${formatAmount(deleted, 'offset')} went from the topic before the search got there.`,
    records(undecoded, 'could not be decoded, and may match after all.'),
    undecoded > 0 && first && `One is at ${first}.`,
    records(incomparable, 'had a field that cannot be compared. Beside a time, a number must be epoch milliseconds.'),
  ].filter(Boolean);

/** Why a search may have missed records, and why the text of its matches may be wrong, as sentences. */
export const missedOrMisread = (doubts) =>
  [
    ...missed(doubts),
    doubts.absent_field,
    records(doubts.guessed, 'had a key or value whose format is a guess.'),
    records(doubts.unreadable, 'had a key or value that could not be decoded.'),
  ].filter(Boolean);
