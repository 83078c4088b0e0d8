import { consoleApi, path, request } from '../../core/api.js';
import { formatAmount, formatCount } from '../../core/format.js';
import { createStore, h, useEffect } from '../../core/view.js';
import { missedOrMisread, withDoubts } from './doubts.js';
import { allSteps, isTail } from './search.js';
import { notice } from '../../widgets/blocks.js';
import { confirmChange, showResult } from '../../widgets/dialog.js';
import { numberColumn, proseColumn, table } from '../../widgets/table.js';

const FILES = { jsonl: 'JSON lines, which ottla produce --json reads', csv: 'CSV, for a spreadsheet' };
const DOWNLOAD_STEP = 10_000;
const LETTERS_STEP = 500;
const MAX_LETTERS = 100_000;
const KEEP_FILE_MS = 60_000;
const ORIGINS = [proseColumn('Back to', (row) => row.topic), numberColumn('Records', 'count')];

function ProgressLine({ task }) {
  const { text, done, left } = task.progress.use();
  useEffect(() => () => task.stop.abort(), []);
  return (
    text && h('div.row', { role: 'status' }, h('progress', { 'aria-label': text, value: done, max: done + left }), text)
  );
}

/** Work that takes several requests. Closing its dialog stops it. */
function longTask() {
  const task = { stop: new AbortController(), progress: createStore({}) };
  return { signal: task.stop.signal, report: task.progress.set, view: () => h(ProgressLine, { task }) };
}

const scope = (search) =>
  `from ${isTail(search) ? 'the beginning of the topic' : 'its start'} to ${search.before ? 'its end time' : 'the end of the topic'}`;

const warnings = (sentences) => sentences.map((text) => notice('warning', text));

function save(name, parts) {
  const link = Object.assign(document.createElement('a'), {
    href: URL.createObjectURL(new Blob(parts)),
    download: name,
  });
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), KEEP_FILE_MS);
}

function download(topic, { title, effect, name, search }) {
  const task = longTask();
  confirmChange({
    title,
    effect,
    verb: 'Download',
    initial: { file: 'jsonl' },
    fields: (field) => [field('file', 'File', { options: FILES }), task.view()],
    async run({ file }) {
      // Excel needs the byte order mark to read UTF-8.
      const parts = file === 'csv' ? ['\uFEFF'] : [];
      let [matches, scanned, doubts] = [0, 0, undefined];
      for await (const step of allSteps(topic, { limit: DOWNLOAD_STEP, ...search, download: file }, task.signal)) {
        parts.push(new Blob([step.text]));
        matches += step.matches;
        scanned += step.scanned;
        doubts = withDoubts(doubts, step);
        task.report({ text: formatAmount(matches, 'record'), done: scanned, left: step.remaining });
      }
      save(`${name}.${file}`, parts);
      const done = `Downloaded ${formatAmount(matches, 'record')}.`;
      // A JSON line says itself what was guessed, and keeps the bytes.
      const read = file === 'csv' ? doubts : { ...doubts, guessed: 0, unreadable: 0 };
      const sentences = missedOrMisread(search.until ? { ...read, held_back: 0 } : read);
      if (sentences.length > 0) showResult('The file may be incomplete', [h('p', null, done), warnings(sentences)]);
      return done;
    },
  });
}

export const downloadMatches = (topic, search) =>
  download(topic, {
    title: `Download from ${topic}`,
    effect: `Saves all records that this search finds ${scope(search)}, in order of time.`,
    name: topic,
    search,
  });

export const downloadRecord = (topic, { partition, offset }, formats) =>
  download(topic, {
    title: 'Download the record',
    effect: 'Saves the whole record with its headers.',
    name: `${topic}-${partition}-${offset}`,
    search: { ...formats, from: 'offset', at: offset, partition, until: `${partition}:${offset + 1}` },
  });

const SENDING_BACK =
  'Each returns to the partition that it came from, without the headers of its failure. It also stays here, so sending it twice writes it twice.';

/** Removes what was sent from the list, so that another try goes on behind it. */
async function sendBack(topic, letters, task) {
  const total = letters.length;
  while (letters.length > 0 && !task.signal.aborted) {
    const records = letters.slice(0, LETTERS_STEP).map(({ partition, offset }) => ({ partition, offset }));
    const { sent, problem } = await request('POST', consoleApi(path`topics/${topic}/send-back`), { records });
    letters.splice(0, sent);
    const done = total - letters.length;
    task.report({ text: `${formatCount(done)} sent`, done, left: letters.length });
    if (problem)
      throw new Error(`${problem}. ${formatCount(done)} were sent, and ${formatCount(letters.length)} are left.`);
  }
  return `Sent ${formatAmount(total - letters.length, 'record')} back.`;
}

export function sendRecordBack(topic, record) {
  const task = longTask();
  confirmChange({
    title: `Send the record back to ${record.dead_letter_of}`,
    effect: SENDING_BACK.replace('Each', 'It'),
    verb: 'Send back',
    run: () => sendBack(topic, [record], task),
  });
}

async function findLetters(topic, search, task) {
  const letters = [];
  const counts = new Map();
  let [scanned, others, doubts] = [0, 0, undefined];
  for await (const step of allSteps(topic, { ...search, limit: LETTERS_STEP }, task.signal)) {
    for (const { partition, offset, dead_letter_of: origin } of step.records.filter((row) => row.dead_letter_of)) {
      letters.push({ partition, offset });
      counts.set(origin, (counts.get(origin) ?? 0) + 1);
    }
    others += step.records.filter((row) => !row.dead_letter_of).length;
    scanned += step.scanned;
    doubts = withDoubts(doubts, step);
    task.report({ text: `${formatCount(letters.length)} found`, done: scanned, left: step.remaining });
    if (letters.length > MAX_LETTERS)
      throw new Error(
        `There are more than ${formatCount(MAX_LETTERS)}. Narrow the search, or use ottla produce --send-back.`,
      );
  }
  task.report({});
  const origins = Array.from(counts, ([origin, count]) => ({ topic: origin, count }));
  return {
    letters,
    blocked: letters.length === 0,
    view: [
      table('Dead letters', ORIGINS, origins, 'The search finds no dead letter.'),
      others > 0 &&
        notice('warning', `No header names the origin of ${formatAmount(others, 'other record')}, or several differ.`),
      warnings(missedOrMisread({ ...doubts, guessed: 0 })),
    ],
  };
}

export function sendMatchesBack(topic, search) {
  const task = longTask();
  confirmChange({
    title: 'Send dead letters back',
    effect: `Sends all that this search finds ${scope(search)}. ${SENDING_BACK}`,
    verb: 'Send back',
    fields: task.view,
    dryRun: () => findLetters(topic, search, task),
    run: (_, { letters }) => sendBack(topic, letters, task),
  });
}
