// Finds the line of a text that an error is about.

const MAX_SCANNED_CHARS = 1024 * 1024;
const MAX_DEPTH = 500;
const TOKEN = /"(?:[^"\\\n]|\\.)*"?|[[\]{},:]|[^ \t\r\n[\]{},:"]+/g;

export const lineAt = (text, index) => text.slice(0, index).split('\n').length;

function isLiteral(token) {
  try {
    JSON.parse(token);
    return true;
  } catch {
    return false;
  }
}

/**
 * Walks JSON, and calls `visit(path, index)` for each value. Returns the first mistake as `{ line, message }`, if any.
 * The errors of `JSON.parse` differ between browsers, and many have no position.
 */
function walkJson(text, visit) {
  if (text.length > MAX_SCANNED_CHARS) return undefined;
  const tokens = text.matchAll(TOKEN);
  let token = '';
  let index = 0;
  let previous = 0;
  function advance() {
    const { value } = tokens.next();
    previous = index;
    token = value?.[0] ?? '';
    index = value?.index ?? index;
  }
  function fail(message, at = index) {
    throw Object.assign(new SyntaxError(message), { line: lineAt(text, at) });
  }
  function member(path) {
    if (!token.startsWith('"') || !isLiteral(token)) fail('Expected a name in double quotes.');
    const [name, at] = [JSON.parse(token), index];
    advance();
    if (token !== ':') fail('A colon must follow the name.', previous);
    advance();
    value([...path, name], at);
  }
  function value(path, at = index) {
    if (path.length > MAX_DEPTH) throw new RangeError('too deep to check');
    visit(path, at);
    const closer = token === '{' ? '}' : token === '[' && ']';
    if (!closer && !isLiteral(token))
      fail(token.startsWith('"') ? 'This string is not closed, or has a wrong escape.' : 'Expected a JSON value.');
    advance();
    if (!closer) return;
    for (let count = 0; token !== closer; count++) {
      if (count > 0 && token !== ',') fail(`A comma or ${closer} is missing.`, previous);
      if (count > 0) advance();
      if (token === closer) fail(`No comma may stand before ${closer}.`, previous);
      if (closer === '}') member(path);
      else value([...path, String(count)]);
    }
    advance();
  }
  try {
    advance();
    value([]);
    if (token) fail('The JSON has ended before this.');
  } catch ({ line, message }) {
    return line && { line, message };
  }
  return undefined;
}

/** The first mistake in JSON. An empty text has none yet. */
export const jsonFault = (text) => (text.trim() ? walkJson(text, () => {}) : undefined);

/** The line of a value in JSON. If the value is missing, it is the line of the nearest one around it. */
export function lineOfPath(text, wanted) {
  let best = { depth: -1, index: 0 };
  walkJson(text, (path, index) => {
    if (path.length > best.depth && path.every((name, at) => name === wanted[at])) best = { depth: path.length, index };
  });
  return lineAt(text, best.index);
}

/** The names in a JSON pointer such as `#/properties/id`. */
export const pointerPath = (pointer) =>
  pointer
    .split('/')
    .slice(1)
    .filter(Boolean)
    .map((name) => name.replaceAll('~1', '/').replaceAll('~0', '~'));

/** The line that a refusal of a schema or a record names: by its number, or by a path. */
export function lineOfRefusal(text, message) {
  const number = message.match(/\bat line (\d+)/)?.[1];
  if (number) return Number(number);
  const field = message.match(/\bthe field (\S+)/)?.[1];
  if (field) return lineOfPath(text, field.split(/[.[\]]+/).filter(Boolean));
  const pointer = message.match(/(?:^|[\s'])(#?\/[^\s':]+)/)?.[1];
  const property = message.match(/\bproperty '(.+?)'/)?.slice(1) ?? [];
  if (!pointer && property.length === 0) return undefined;
  return lineOfPath(text, [...pointerPath(pointer ?? ''), ...property]);
}

/** Each line of a refusal that names a setting of the text, at that setting. */
export function settingFaults(text, refusal) {
  const lines = text.split('\n').map((line) => line.match(/^[\s{]*"?([\w.-]+)"?\s*[=:]/)?.[1]);
  return refusal.split('\n').flatMap((message) => {
    const named = message.match(/(?:configuration|value of|setting) "?([\w.-]*\w)/)?.[1];
    const plugin = message.includes('no plugin is named') && 'connector.class';
    // A plain word such as "name" or "file" may be part of the sentence.
    const dotted = message.match(/[\w-]+(\.[\w-]+)+/g) ?? [];
    const name = [named, plugin, ...dotted].find((word) => word && lines.includes(word));
    return name ? [{ line: lines.lastIndexOf(name) + 1, message }] : [];
  });
}
