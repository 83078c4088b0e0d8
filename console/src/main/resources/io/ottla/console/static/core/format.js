import { createStore } from './view.js';

const UTC = 'ottla.utc';
const MAX_INDENTED_CHARS = 512 * 1024;
const JSON_TOKENS = /"(?:[^"\\]|\\.)*"|\[\s*\]|\{\s*\}|[[\]{},:]|[^\s[\]{},:]+/g;
const whole = new Intl.NumberFormat('en');
const compact = new Intl.NumberFormat('en', { notation: 'compact', maximumSignificantDigits: 3 });
const orDash = (format) => (value) => (typeof value !== 'number' || value < 0 ? (value?.digits ?? '–') : format(value));

export const formatCount = orDash(whole.format);
export const formatShort = orDash((value) => compact.format(Math.round(value * 100) / 100));

/** "1 record", "1,200 records". */
export const formatAmount = (count, noun) => `${formatCount(count)} ${noun}${count === 1 ? '' : 's'}`;

/** Whether times are shown in UTC instead of the browser's zone. */
export const inUtc = createStore(localStorage.getItem(UTC) === 'true');

export function showInUtc(wanted) {
  localStorage.setItem(UTC, wanted);
  inUtc.set(wanted);
}

const zoneMinutes = (ms) => (inUtc.get() ? 0 : -new Date(ms).getTimezoneOffset());

/** The date and time in the shown zone, as "2026-12-26T10:15:30.123". */
export const wallClock = (ms) => new Date(ms + zoneMinutes(ms) * 60_000).toISOString().slice(0, -1);
export const parseWallClock = (text) => Date.parse(inUtc.get() ? `${text}Z` : text);

function zoneAt(ms) {
  const minutes = zoneMinutes(ms);
  const distance = new Date(Math.abs(minutes) * 60_000).toISOString().slice(11, 16);
  return minutes === 0 ? 'UTC' : `${minutes < 0 ? '-' : '+'}${distance}`;
}

/** A producer may set a timestamp that no date can hold. */
const withZone = (length) =>
  orDash((ms) => (ms > 2.5e14 ? String(ms) : `${wallClock(ms).slice(0, length).replace('T', ' ')} ${zoneAt(ms)}`));

export const formatTime = withZone(19);
export const formatExactTime = withZone(23);

export const formatBytes = orDash((value) => {
  const power = Math.min(4, Math.floor(Math.log2(Math.max(1, value)) / 10));
  return `${Number((value / 1024 ** power).toFixed(1))} ${['B', 'KiB', 'MiB', 'GiB', 'TiB'][power]}`;
});

export const formatDuration = orDash((ms) => {
  const units = [
    [86_400_000, 'd'],
    [3_600_000, 'h'],
    [60_000, 'min'],
    [1000, 's'],
  ];
  const [size, unit] = units.find(([least]) => ms >= least) ?? [1, 'ms'];
  return `${Number((ms / size).toFixed(1))} ${unit}`;
});

/** The sum of a field, or null if no row has it. */
export const sumOf = (rows, field) => rows.reduce((sum, row) => (row[field] == null ? sum : sum + row[field]), null);

/** The sum of figures. It is a dash if all are unknown, and "at least" if some are. */
export function formatSum(figures, format = formatCount) {
  const known = figures.filter((one) => one != null);
  const sum = known.length > 0 ? known.reduce((total, one) => total + one, 0) : null;
  return sum !== null && known.length < figures.length ? `at least ${format(sum)}` : format(sum);
}

/** A number above 2^53. It keeps its digits as text and as JSON; only arithmetic rounds it. */
const largeNumber = (digits) => ({
  digits,
  toString: () => digits,
  valueOf: () => Number(digits),
  toJSON: () => JSON.rawJSON(digits),
});

/** Parses JSON and keeps the digits of large numbers. */
export function parseExactly(text) {
  return JSON.parse(text, (_, value, context) =>
    typeof value === 'number' && context && Math.abs(value) > Number.MAX_SAFE_INTEGER
      ? largeNumber(context.source)
      : value,
  );
}

export const jsonTokens = (text) => text.match(JSON_TOKENS) ?? [];

/** Changes only the white space of JSON. Other text, and JSON that would grow too long, stays unchanged. */
export function indentJson(text) {
  try {
    JSON.parse(text);
  } catch {
    return text;
  }
  const newLine = (level) => '\n' + '  '.repeat(level);
  let result = '';
  let depth = 0;
  for (const token of jsonTokens(text)) {
    if (token === '{' || token === '[') result += token + newLine(++depth);
    else if (token === '}' || token === ']') result += newLine(--depth) + token;
    else if (token === ',') result += token + newLine(depth);
    else if (token === ':') result += ': ';
    else result += token.startsWith('"') ? token : token.replace(/\s/g, '');
    if (result.length > MAX_INDENTED_CHARS) return text;
  }
  return result;
}

/** Returns the text unchanged if it is JSON. Parsing and printing it would round 64-bit numbers. */
export function requireJson(text, subject) {
  try {
    JSON.parse(text);
    return text;
  } catch (error) {
    throw new Error(`${subject} is not valid JSON: ${error.message}`);
  }
}

/** Parses lines of name=value. */
export function parseSettings(text = '') {
  return text
    .split('\n')
    .filter((line) => line.trim())
    .map((line) => {
      const at = line.indexOf('=');
      if (at < 1) throw new Error(`Write "${line}" as name=value.`);
      return { name: line.slice(0, at).trim(), value: line.slice(at + 1).trim() };
    });
}

export const toBase64 = (text) =>
  btoa(Array.from(new TextEncoder().encode(text), (byte) => String.fromCharCode(byte)).join(''));
