// The registry words its verdicts as Confluent's does, for programs. Here they become sentences with names and lines.
import { lineAt, lineOfPath, lineOfRefusal, pointerPath } from '../../core/places.js';

const FINDING = /^\{errorType:'(\w+)', description:'(.*)'\}$/s;
const DETAIL = /^\{(oldSchemaVersion|oldSchema|compatibility): '?(.*?)'?\}$/s;
/** Where a finding names its field itself. */
const NAMED = /^(What is|The (field|oneof) '.*?')/;
const IN_FIELD = / \(in the field '.*?'\)/;
const INVALID = /^Invalid schema:? /;
/** How Avro's parser names what it refuses. */
const AVRO_NAME = /(?:Undefined \w+|Illegal [\w ]+|Can't redefine): (.+)|(?:for|Duplicate) field ([^\s:]+)|"name":"(.+?)"/;
const PROTO_TOKEN = /\/\/.*|\/\*[^]*?\*\/|"(?:[^"\\]|\\.)*"|[\w.]+|\S/g;

function parsed(text) {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** The names of the fields on a path such as /fields/1/type/fields/0. The path leads through named types, wherever they are defined. */
function avroFields(schema, path) {
  const named = new Map();
  const pending = [schema];
  while (pending.length > 0) {
    const node = pending.pop();
    if (node?.fields) named.set(String(node.name).split('.').at(-1), node);
    if (node && typeof node === 'object') Object.values(node).forEach((child) => pending.push(child));
  }
  const names = [];
  let node = schema;
  for (const [at, step] of path.entries()) {
    if (typeof node === 'string') node = named.get(node.split('.').at(-1));
    // A step into a union may count the branches of the other schema.
    if (Array.isArray(node) && !/^\d+$/.test(step)) node = node.map((branch) => named.get(branch) ?? branch).find((branch) => branch?.[step]);
    if (/^\d+$/.test(step) && !Array.isArray(node)) continue;
    node = node?.[step];
    if (path[at - 1] === 'fields' && !node) return [];
    if (path[at - 1] === 'fields') names.push(node.name);
  }
  return names;
}

/** The path of the field with these names, as far as the schema spells it out. */
function avroPath(node, names) {
  if (names.length === 0 || !node || typeof node !== 'object') return [];
  const at = node.fields?.findIndex?.((field) => field.name === names[0]) ?? -1;
  if (at >= 0) return ['fields', String(at), ...avroPath(node.fields[at], names.slice(1))];
  if (node.fields) return [];
  const below = Object.entries(node).map(([step, child]) => [step, ...avroPath(child, names)]);
  return below.find((path) => path.length > 1) ?? [];
}

/** The path is in the schema that reads. `readsNew` is undefined if the finding does not say which one that is. */
function inAvro(path, text, oldText, readsNew) {
  const [fresh, old] = [parsed(text), parsed(oldText)];
  const candidates = [readsNew !== false && fresh, readsNew !== true && old].filter(Boolean);
  const found = new Set(candidates.map((schema) => avroFields(schema, path).join('.')));
  const [name] = found.size === 1 ? found : [];
  const own = name ? avroPath(fresh, name.split('.')) : [];
  return { name, line: own.length > 0 ? lineOfPath(text, [...own, 'name']) : undefined };
}

/** The fields that a Protobuf file declares. The owner is the name of their message. */
function protoDeclarations(text) {
  const tokens = [...text.matchAll(PROTO_TOKEN)].filter(([token]) => !/^\/[/*]/.test(token));
  const fields = [];
  const blocks = [];
  const back = (at, steps) => tokens[at - steps]?.[0];
  for (const [at, { 0: token, index }] of tokens.entries()) {
    if (token === '{') blocks.push(back(at, 2) === 'oneof' ? blocks.at(-1) : back(at, 2) === 'message' && back(at, 1));
    if (token === '}') blocks.pop();
    if (/^\d+$/.test(token) && back(at, 1) === '=' && blocks.at(-1) && /^[\w.>]+$/.test(back(at, 3))) {
      const type = back(at, back(at, 3) === '>' ? 4 : 3)?.split('.').at(-1);
      fields.push({ owner: blocks.at(-1), number: token, name: back(at, 2), type, index });
    }
  }
  return fields;
}

const protoFields = (text) => new Map(protoDeclarations(text).map((one) => [`${one.owner}/${one.number}`, one]));

/** A path has names of messages and oneofs, and numbers of fields. */
function inProtobuf(path, text, oldText) {
  const [fresh, old] = [protoFields(text), protoFields(oldText)];
  const messages = new Set([...fresh.keys(), ...old.keys()].map((key) => key.split('/')[0]));
  let message, index;
  const names = path.map((step) => {
    const key = `${message}/${step}`;
    const field = fresh.get(key) ?? old.get(key);
    index = fresh.get(key)?.index ?? index;
    message = field?.type ?? (messages.has(step) ? step : message);
    return field?.name ?? step;
  });
  return { name: names.join('.'), line: index && lineAt(text, index) };
}

/** A field may itself be called "properties". */
function jsonFields(path) {
  const at = path.indexOf('properties');
  return at < 0 ? [] : [...path.slice(at + 1, at + 2), ...jsonFields(path.slice(at + 2))];
}

const inJsonSchema = (path, text) => ({ name: jsonFields(path).join('.'), line: path.length > 0 ? lineOfPath(text, path) : undefined });

/** Parsers name a line, a path, a Protobuf field such as "Order.id: ", or a word of an Avro schema. */
function lineOfMistake(message, text, schemaType) {
  const line = lineOfRefusal(text, message);
  if (line || schemaType === 'JSON') return line;
  if (schemaType === 'PROTOBUF') {
    const [, owner, name] = message.match(/(\w+)\.(\w+): /) ?? [];
    const field = protoDeclarations(text).findLast((one) => one.owner === owner && one.name === name);
    return field && lineAt(text, field.index);
  }
  const named = message.match(AVRO_NAME)?.slice(1).find(Boolean);
  // The parser adds the namespace to a short name.
  const word = text.includes(`"${named}"`) ? named : named?.split('.').at(-1);
  const places = text.split(`"${word}"`);
  // Of several equal names, only the second of two is known to be the wrong one.
  const known = places.length === 2 || message.startsWith('Undefined') || (places.length === 3 && /^(Duplicate|Can't)/.test(message));
  if (!word || places.length < 2 || !known) return undefined;
  return lineAt(text, message.startsWith('Undefined') ? places[0].length : text.length - places.at(-1).length);
}

const LOCATORS = { AVRO: inAvro, PROTOBUF: inProtobuf, JSON: inJsonSchema };

/** Whether the new schema reads in an Avro finding. Only the modes that check both ways need the finding's words. */
function newReads(mode, description) {
  if (!mode.startsWith('FULL')) return mode.startsWith('BACKWARD');
  const reader = description.match(/^(?:The|A field of the) (new|old) /)?.[1];
  return reader && reader === 'new';
}

/** The `findings` of a compatibility check as `{ message, line }`, their `context` as a sentence, and a `title`. */
export function explainVerdict(messages, { schema, schemaType }) {
  if (INVALID.test(messages[0])) {
    const message = messages[0].replace(INVALID, '');
    return { title: 'The schema is not valid.', findings: [{ message, line: lineOfMistake(message, schema, schemaType) }] };
  }
  const details = Object.fromEntries(messages.flatMap((message) => (DETAIL.test(message) ? [DETAIL.exec(message).slice(1)] : [])));
  const { oldSchema = '', oldSchemaVersion, compatibility = '' } = details;
  const explain = (original) => {
    const description = FINDING.exec(original)?.[2] ?? original;
    const [place, pointer] = description.match(/ at path '(.*?)'(?=[: ]|$)/) ?? [];
    if (!pointer) return { message: description };
    const { name, line } = LOCATORS[schemaType](pointerPath(pointer), schema, oldSchema, newReads(compatibility, description));
    if (!name) return { message: description, line };
    const rest = description.replace(place, '').replace(NAMED, 'It').replace(IN_FIELD, '');
    const [, reads, written] = rest.match(/reader type: (\w+) not compatible with writer type: (\w+)$/) ?? [];
    if (reads) return { message: `${name}: The type ${reads.toLowerCase()} cannot read what was written as ${written.toLowerCase()}`, line };
    const repeated = `: ${name.split('.').at(-1)}`;
    return { message: `${name}: ${rest.endsWith(repeated) ? rest.slice(0, -repeated.length) : rest}`, line };
  };
  const findings = messages.filter((message) => !DETAIL.test(message)).map(explain);
  const mode = compatibility.toLowerCase().replace('_', ' ');
  return {
    title: 'The schema is not compatible.',
    findings,
    context: oldSchemaVersion && `It was compared with version ${oldSchemaVersion}, in the compatibility mode ${mode}.`,
  };
}
