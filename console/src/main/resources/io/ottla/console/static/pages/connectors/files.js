import { parseExactly, requireJson } from '../../core/format.js';

const ESCAPES = { t: '\t', n: '\n', r: '\r', f: '\f' };
const ENTRY = /^((?:\\.|[^\\=:\s])*)\s*[=:]?\s*(.*)$/s;

const unescaped = (text) =>
  text.replace(/\\(u[0-9a-fA-F]{4}|.|$)/gs, (_, code) =>
    code.length > 1 ? String.fromCharCode(parseInt(code.slice(1), 16)) : (ESCAPES[code] ?? code),
  );

/** The entries of a Java properties file. An odd number of backslashes continues a line. */
function properties(text) {
  const lines = text.split(/\r\n?|\n/).reverse();
  const entries = [];
  while (lines.length > 0) {
    let line = lines.pop().trimStart();
    if (/^([#!]|$)/.test(line)) continue;
    while (/(?<!\\)(\\\\)*\\$/.test(line)) line = line.slice(0, -1) + (lines.pop() ?? '').trimStart();
    entries.push(ENTRY.exec(line).slice(1).map(unescaped));
  }
  return Object.fromEntries(entries);
}

function json(text) {
  const given = parseExactly(requireJson(text, 'The text'));
  const isRequest = given.config !== null && typeof given.config === 'object';
  const settings = isRequest ? { ...given.config, name: given.name ?? given.config.name } : given;
  const entries = Object.entries(settings).filter(([, value]) => value != null);
  const nested = entries.find(([, value]) => typeof value === 'object' && !value.digits);
  if (nested) throw new Error(`The value of ${nested[0]} must be text, a number or a boolean.`);
  return Object.fromEntries(entries.map(([name, value]) => [name, String(value)]));
}

/** The settings in a file that `ottla connect create` takes: properties, flat JSON, or JSON with name and config. */
export function parseConnector(text = '') {
  const body = text.replace(/^(\s*(([#!]|\/\/).*|\/\*[^]*?\*\/))*\s*/, '');
  return body.startsWith('{') ? json(body) : properties(body);
}
