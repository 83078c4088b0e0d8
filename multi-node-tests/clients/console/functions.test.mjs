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
const browser = { preact: {}, preactHooks: {}, location: { hash: '#/topic?name=a%3Fb&tab=' }, addEventListener() {} };
for (const [name, value] of Object.entries({ ...browser, localStorage: storage(), sessionStorage: storage() })) {
  Object.defineProperty(globalThis, name, { value });
}
const format = await load('core/format.js');
const { changedUrl, route } = await load('core/router.js');
const { path } = await load('core/api.js');
const { parseConnector } = await load('pages/connectors/files.js');

test('sizes, durations and counts get their units, and an unknown one is a dash', () => {
  assert.deepEqual([0, 1023, 1536, 2 ** 50, -1, null].map(format.formatBytes), ['0 B', '1023 B', '1.5 KiB', '1024 TiB', '–', '–']);
  assert.deepEqual([999, 1000, 90_000, 604_800_000].map(format.formatDuration), ['999 ms', '1 s', '1.5 min', '7 d']);
  assert.deepEqual([format.formatAmount(1, 'record'), format.formatAmount(1200, 'record')], ['1 record', '1,200 records']);
  assert.deepEqual([format.sumOf([{ lag: 2 }, {}, { lag: 3 }], 'lag'), format.sumOf([{}], 'lag')], [5, null]);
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
