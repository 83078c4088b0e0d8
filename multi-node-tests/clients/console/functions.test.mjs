// Tests the console's functions that need no browser: `node --test` runs this file.
import assert from 'node:assert/strict';
import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath, pathToFileURL } from 'node:url';

// Node takes a .js file for a module only below a package.json that says so.
const copy = mkdtempSync(join(tmpdir(), 'ottla-console-'));
const sources = new URL('../../../console/src/main/resources/io/ottla/console/static', import.meta.url);
cpSync(fileURLToPath(sources), copy, { recursive: true });
writeFileSync(join(copy, 'package.json'), '{"type": "module"}');
process.on('exit', () => rmSync(copy, { recursive: true }));
const load = (file) => import(pathToFileURL(join(copy, file)));

function storage() {
  const items = new Map();
  return { getItem: (key) => items.get(key) ?? null, setItem: items.set.bind(items), removeItem: items.delete.bind(items) };
}

process.env.TZ = 'America/St_Johns';
const browser = {
  preact: { h: (type, props, ...children) => ({ props, children }) },
  preactHooks: { useState: (value) => [value], useEffect() {}, useLayoutEffect() {} },
  location: { hash: '#/topic?name=a%3Fb&tab=', assign() {} },
  addEventListener() {},
};
for (const [name, value] of Object.entries({ ...browser, localStorage: storage(), sessionStorage: storage() })) {
  Object.defineProperty(globalThis, name, { value });
}
const format = await load('core/format.js');
const { jsonFault, lineOfRefusal, settingFaults } = await load('core/places.js');
const { changedUrl, route } = await load('core/router.js');
const { path, session } = await load('core/api.js');
const { parseConnector } = await load('pages/connectors/files.js');
const { sendMatchesBack } = await load('pages/records/bulk.js');
const { missed } = await load('pages/records/doubts.js');
const { headersOf } = await load('pages/records/headers.js');
const { produceAgain, unusedSchemaNotice } = await load('pages/records/produce.js');
const { changeCompatibility } = await load('pages/schemas/changes.js');
const { topicOf } = await load('pages/schemas/users.js');
const { explainVerdict } = await load('pages/schemas/verdict.js');
const { queueFigures } = await load('pages/groups/queue.js');
const { createTopic } = await load('pages/topics/changes.js');
const { Overlays } = await load('widgets/dialog.js');
const { lossNotice } = await load('widgets/retention.js');

const openDialog = () => Overlays()[0].props.change;
const textOf = (view) => (view?.children ? view.children.flat().map(textOf).join('') : (view ?? ''));

/** Answers GET from a table, where a number is a status. Returns the list of the other requests. */
function serve(context, answers) {
  const changes = [];
  context.mock.method(globalThis, 'fetch', async (url, { method, body }) => {
    if (method !== 'GET') changes.push([method, url, body].join(' ').trim());
    const answer = method === 'GET' ? (answers[url] ?? 404) : {};
    return typeof answer === 'number' ? Response.json({}, { status: answer }) : Response.json(answer);
  });
  return changes;
}

test('sizes, durations and counts get their units, and an unknown one is a dash', () => {
  assert.deepEqual([0, 1023, 1536, 2 ** 50, -1, null].map(format.formatBytes), ['0 B', '1023 B', '1.5 KiB', '1024 TiB', '–', '–']);
  assert.deepEqual([999, 1000, 90_000, 604_800_000].map(format.formatDuration), ['999 ms', '1 s', '1.5 min', '7 d']);
  assert.deepEqual([format.formatAmount(1, 'record'), format.formatAmount(1200, 'record')], ['1 record', '1,200 records']);
  assert.deepEqual([format.sumOf([{ lag: 2 }, {}, { lag: 3 }], 'lag'), format.sumOf([{}], 'lag')], [5, null]);
});

test("a queue's figures are marked while a partition lacks its leader", () => {
  const counts = { waiting: 5, held: 2, delayed: 0, dropped: { rejected: 0 } };
  const held = (...all) => queueFigures({ data: [], jobs: all.map((one) => ({ start_offset: 0, counts: one })) }).Held;
  assert.deepEqual([held(counts, counts), held(counts, null), held(null)], ['4', 'at least 2', '–']);
});

test('a time names its zone, and is read back in the same zone', () => {
  const noon = Date.UTC(2026, 0, 2, 12, 0, 0, 5);
  for (const [utc, shown] of [
    [false, '2026-01-02 08:30:00.005 -03:30'],
    [true, '2026-01-02 12:00:00.005 UTC'],
  ]) {
    format.showInUtc(utc);
    assert.equal(format.formatExactTime(noon), shown);
    assert.equal(format.parseWallClock(format.wallClock(noon)), noon);
  }
  assert.equal(format.formatTime(9e15), '9000000000000000');
});

test('indenting changes only the white space of JSON', () => {
  assert.equal(format.indentJson('{"a":1.0,"a":[ ],"1":"\\",{"}'), '{\n  "a": 1.0,\n  "a": [],\n  "1": "\\",{"\n}');
  assert.equal(format.indentJson('{not json'), '{not json');
  const nested = '['.repeat(490) + '0,'.repeat(60_000) + '0' + ']'.repeat(490);
  assert.ok(format.indentJson(nested) === nested);
});

test('settings are lines of name=value', () => {
  assert.deepEqual(format.parseSettings(' a = b=c \r\n\r\nd='), [
    { name: 'a', value: 'b=c' },
    { name: 'd', value: '' },
  ]);
  assert.throws(() => format.parseSettings('retention.ms 5'), /Write "retention.ms 5" as name=value/);
});

test("a connector's file is properties or JSON", () => {
  const properties = '\uFEFF# a comment\r\nname = a\r\ntopics: x,\\\r\n  y\n! another\npath=C:\\\\K\\u00f6ln';
  assert.deepEqual(parseConnector(properties), { name: 'a', topics: 'x,y', path: 'C:\\Köln' });
  assert.deepEqual(parseConnector('// b\n{"name": "b", "config": {"max": 2, "off": null}}'), { name: 'b', max: '2' });
  assert.throws(() => parseConnector('{"topics": ["x"]}'), /topics must be text/);
});

test('names keep their special characters in addresses', () => {
  assert.deepEqual(route.get(), { page: 'topic', query: { name: 'a?b', tab: '' } });
  assert.equal(changedUrl({ from: 'x&y' }), '#/topic?name=a%3Fb&from=x%26y');
  assert.equal(path`groups/${'a/b #1'}/lags`, 'groups/a%2Fb%20%231/lags');
  assert.equal(format.toBase64('Köln'), 'S8O2bG4=');
});

test('a search names each reason why it may have missed records', () => {
  assert.deepEqual(missed({ held_back: 0, open_transactions: [], undecoded: 0, incomparable: 0 }), []);
  assert.deepEqual(missed({ held_back: 1001, open_transactions: [0, 2], undecoded: 1, incomparable: 3 }), [
    'An open transaction holds back 1,001 offsets of partition 0, 2.',
    '1 record could not be decoded, and may match after all.',
    '3 records had a field that cannot be compared. Beside a time, a number must be epoch milliseconds.',
  ]);
});

test('a header that is kept or not shown goes by its index', () => {
  const original = { header_count: 4, headers: [{ name: 'a' }, { name: 'b' }, { name: 'c' }] };
  const values = { header0: '', headerText0: 'x', header1: 'removed', header2: 'text', headerText2: 'y', headers: 'd=z' };
  assert.deepEqual(headersOf(values, original), [{ same: 0 }, { name: 'c', text: 'y' }, { same: 3 }, { name: 'd', text: 'z' }]);
});

test('a guessed key is not offered as text', () => {
  const offered = (key) => {
    produceAgain({ summary: { name: 't' } }, { key, headers: [] });
    return [openDialog().initial.KeyFormat, openDialog().initial.Key];
  };
  assert.deepEqual(offered({ format: 'long', text: '5' }), ['long', '5']);
  assert.deepEqual(offered({ format: 'long', text: '5', guess: 'It has eight bytes.' }), ['same', '']);
});

test("unsetting a subject's compatibility mode keeps its other settings", async (context) => {
  const changes = serve(context, {
    'config/plain': { compatibilityLevel: 'NONE' },
    'config/grouped': { compatibilityLevel: 'NONE', compatibilityGroup: 'major' },
    'config?defaultToGlobal=true': { compatibilityLevel: 'FULL' },
  });
  for (const subject of ['plain', 'grouped']) {
    changeCompatibility(subject, 'NONE');
    await openDialog().run({ compatibility: '' });
  }
  assert.deepEqual(changes, ['DELETE config/plain', 'PUT config/grouped {"compatibility":"FULL"}']);
});

test("a new topic's setting without effect is named", async (context) => {
  session.set({ cluster_id: 'c' });
  serve(context, {
    'console/api/topics/idle/settings': { warnings: ['preallocate has no effect in Ottla.'] },
    'console/api/topics/plain/settings': { warnings: [] },
    'console/api/topics/hidden/settings': 403,
  });
  const shown = async (name) => {
    createTopic();
    await openDialog().run({ name, more: 'preallocate=true' });
    return textOf(openDialog().view);
  };
  assert.equal(await shown('idle'), 'preallocate has no effect in Ottla.');
  assert.equal(await shown('plain'), '');
  assert.equal(await shown('hidden'), '');
  assert.match(await shown('unknown'), /cannot tell yet/);
});

test('a limit warns of a loss unless it is -1, also under its name for nodes', () => {
  const loss = 'Records older than the new limit are deleted for good, in t.';
  const warned = (name, value) => textOf(lossNotice(name, value, 't'));
  assert.deepEqual([warned('retention.ms', '1h'), warned('log.retention.ms', undefined)], [loss, loss]);
  assert.deepEqual([warned('retention.ms', ' -1'), warned('segment.ms', '1h')], ['', '']);
});

test('the dry run of sending back names all doubts of its search', async (context) => {
  const step = { records: [{ dead_letter_of: 't' }], offline: [], scanned: 1, undecoded: 0, incomparable: 0, guessed: 0 };
  const doubts = { absent_field: 'No record that was read has value.staus.', unreadable: 1, deleted: 5 };
  context.mock.method(globalThis, 'fetch', async () => Response.json({ ...step, ...doubts }));
  sendMatchesBack('t-dlt', { from: 'beginning' });
  assert.deepEqual((await openDialog().dryRun()).view.at(-1).map(textOf), [
    '5 offsets went from the topic before the search got there.',
    doubts.absent_field,
    '1 record had a key or value that could not be decoded.',
  ]);
});

test('a value without a schema gets a warning if the subject is hidden', () => {
  assert.match(textOf(unusedSchemaNotice('t-value', { denied: true })), /may not see whether the subject t-value exists/);
  assert.ok(!unusedSchemaNotice('t-value', { denied: false }));
});

test('a mistake in JSON is found at its line, and only where JSON.parse finds one', () => {
  for (const [text, line, message] of [
    ['{\n"a": 1\n"b": 2}', 2, /comma or }/],
    ['[\n1,\n]', 2, /No comma/],
    ['{\n"a": 1,\nb: 2}', 3, /double quotes/],
    ['{\n"a": "open,\n"b": 2}', 2, /not closed/],
    ['{\n"a": 01}', 2, /JSON value/],
    ['{}\n\n{}', 3, /ended/],
    ['{"a":\n[1', 2, /comma or ]/],
  ]) {
    assert.equal(jsonFault(text).line, line, text);
    assert.match(jsonFault(text).message, message);
  }
  const sound = '{"a\\"": [1e3, -0.5, {}, [], null], "b": {"c": "\\u00e9 ,:"}}';
  for (let at = 0; at < sound.length; at++) {
    for (const put of ['', ',', '"', ']', '}', ':', '\\', '\n', '\u00a0']) {
      const text = sound.slice(0, at) + put + sound.slice(at + 1);
      if (jsonFault(text)) assert.throws(() => JSON.parse(text), text);
      else JSON.parse(text);
    }
  }
  assert.equal(jsonFault('['.repeat(100_000)), undefined);
});

test("a node's refusal is placed by its line, its field or its setting", () => {
  const record = '{\n"id": 1,\n"items": [\n{"id": 2},\n{"id": "x"}\n]}';
  assert.equal(lineOfRefusal(record, 'Value: the field items[1].id must be a number, not "x"'), 5);
  assert.equal(lineOfRefusal(record, 'Value: the field items[0].size is missing, and has no default'), 4);
  assert.equal(lineOfRefusal(record, "Expected ';' at line 3, column 9"), 3);
  assert.equal(lineOfRefusal(record, 'The node does not answer.'), undefined);
  const refusal = 'It has 2 error(s):\nInvalid value x for configuration tasks.max: no name\nMissing required configuration "topic"';
  for (const text of ['name=a\ntasks.max = x', '{"name": "a",\n "tasks.max": "x"}']) {
    assert.deepEqual(settingFaults(text, refusal), [{ line: 2, message: refusal.split('\n')[1] }]);
  }
});

test('a verdict names fields instead of paths, and leaves out the old schema', () => {
  const explain = (schemaType, schema, old, mode, description) =>
    explainVerdict(
      [`{errorType:'X', description:'${description}'}`, '{oldSchemaVersion: 2}', `{oldSchema: '${old}'}`, `{compatibility: '${mode}'}`],
      { schemaType, schema },
    );
  const avro = (...fields) => `{"type": "record", "name": "R", "fields": [\n${fields.join(',\n')}]}`;
  const inner = (type) => `{"name": "to", "type": ["null", {"type": "record", "name": "A", "fields": [\n{"name": "zip", "type": "${type}"}]}]}`;
  const id = '{"name": "id", "type": "long"}';
  const mismatch = (at) => `The type does not match at path '/fields/${at}/type/1/fields/0/type' (in the field 'zip'): int`;
  for (const [mode, at] of [['BACKWARD', 1], ['FORWARD_TRANSITIVE', 0]]) {
    assert.deepEqual(explain('AVRO', avro(id, inner('int')), avro(inner('string'), id), mode, mismatch(at)), {
      title: 'The schema is not compatible.',
      findings: [{ message: 'to.zip: The type does not match: int', line: 4 }],
      context: `It was compared with version 2, in the compatibility mode ${mode.toLowerCase().replace('_', ' ')}.`,
    });
  }
  const removed = "A field of the old schema has no default at path '/fields/0': id";
  assert.deepEqual(explain('AVRO', avro(inner('int')), avro(id), 'FULL', removed).findings, [
    { message: 'id: A field of the old schema has no default', line: undefined },
  ]);
  const proto = 'message S {\n  // int32 old = 1;\n  p.T inner = 1;\n}\nmessage T {\n  oneof o {\n    int64 cents = 1;\n  }\n}';
  assert.deepEqual(explain('PROTOBUF', proto, '', 'FULL', "The field 'p.T.cents' at path '#/S/1/1' has type int64").findings, [
    { message: 'S.inner.cents: It has type int64', line: 7 },
  ]);
  assert.deepEqual(explain('JSON', '{"properties": {\n"a": {}}}', '{}', 'FULL', "What is at path '#/properties/a' is new").findings, [
    { message: 'a: It is new', line: 2 },
  ]);
  const feature = "What is at path '#/properties/properties/properties/a' is new";
  assert.equal(explain('JSON', '{}', '{}', 'FULL', feature).findings[0].message, 'properties.a: It is new');
});

test('an invalid schema is marked where its parser points, and nowhere if that is in doubt', () => {
  const avro = '{"fields": [\n{"name": "id", "type": "strng"},\n{"name": "id", "type": "strng"},\n{"name": "x y"}]}';
  for (const [schemaType, schema, message, line] of [
    ['AVRO', avro, 'Undefined schema: strng', 2],
    ['AVRO', avro, 'Undefined schema: shop.strng', 2],
    ['AVRO', avro, 'Duplicate field id in record Order: id type:INT pos:1', 3],
    ['AVRO', avro, 'Illegal character in: x y', 4],
    ['AVRO', avro, 'No field type: {"name":"x y"}', 4],
    ['AVRO', avro, 'Invalid default for field id: "a" not a "int"', undefined],
    ['PROTOBUF', 'message P {\nstring id = 1;\nNope cents = 1;\n}', 'P.cents: "Nope" is not defined.', 3],
    ['JSON', '{"items": {\n"type": "x"}}', '#/items/type must be one of [array]', 2],
  ]) {
    assert.deepEqual(explainVerdict([`Invalid schema: ${message}`], { schemaType, schema }), {
      title: 'The schema is not valid.',
      findings: [{ message, line }],
    });
  }
});

test("a subject's topic is known from the serializers' names", () => {
  const subjects = ['orders-value', 'orders-eu-key', 'orders-shop.Order', 'orders-eu', 'shop.Order'];
  assert.deepEqual(subjects.map(topicOf), ['orders', 'orders-eu', 'orders', undefined, undefined]);
});
