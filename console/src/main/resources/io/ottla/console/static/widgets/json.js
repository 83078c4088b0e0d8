import { indentJson, jsonTokens } from '../core/format.js';
import { h, useState } from '../core/view.js';
import { codeBlock } from './blocks.js';

const MAX_TOKENS = 20_000;
const MAX_DEPTH = 40;
const CLOSERS = { '{': '}', '[': ']' };

const literal = (token) => h(token.startsWith('"') ? 'span.string' : 'span.literal', null, token);

function Branch({ opener, members, depth }) {
  const [open, setOpen] = useState(true);
  const newLine = (level) => '\n' + '  '.repeat(level);
  return [
    h('button.fold', { type: 'button', 'aria-label': 'Fold', 'aria-expanded': open, onClick: () => setOpen(!open) }),
    opener,
    open
      ? [members.map((member, index) => [index > 0 && ',', newLine(depth + 1), member]), newLine(depth)]
      : h('span.muted', null, ` ${members.length} `),
    CLOSERS[opener],
  ];
}

/** Takes one value from the end of the reversed tokens. */
function takeValue(tokens, depth) {
  const token = tokens.pop();
  if (!Object.hasOwn(CLOSERS, token)) return /^[[{]/.test(token) ? token.replace(/\s/g, '') : literal(token);
  if (depth >= MAX_DEPTH) throw new RangeError('too deep to fold');
  const members = [];
  do {
    const name = token === '{' && [h('span.name', null, tokens.pop()), tokens.pop(), ' '];
    members.push([name, takeValue(tokens, depth + 1)]);
  } while (tokens.pop() === ',');
  return h(Branch, { opener: token, members, depth });
}

/** JSON in colours, with objects and lists that fold. Numbers keep their digits. Other text is shown as it is. */
export function jsonView(text) {
  try {
    JSON.parse(text);
    const tokens = jsonTokens(text);
    if (tokens.length <= MAX_TOKENS) return h('pre.json', { tabIndex: 0 }, takeValue(tokens.reverse(), 0));
  } catch {
    // The text is no JSON, or is nested too deeply.
  }
  return codeBlock(indentJson(text));
}
