// Checks the console's modules inside its page. The function runs in the browser and replaces fetch for one group.
const assert = require('node:assert/strict');

async function observe(base) {
  const { formatCount, indentJson, parseExactly, sumOf } = await import(`${base}/core/format.js`);
  const { applyReset, storedUndo } = await import(`${base}/core/undo.js`);
  const { loaded } = await import(`${base}/widgets/blocks.js`);
  const { parseConnector } = await import(`${base}/pages/connectors/files.js`);
  const changes = parseExactly('[{"from":9223372036854775807,"to":1}]');
  const nested = '['.repeat(490) + '0,'.repeat(60_000) + '0' + ']'.repeat(490);
  const realFetch = fetch;
  async function failedReset(rows, respond) {
    globalThis.fetch = (url, options) => (url.endsWith('=undo-check') ? respond() : realFetch(url, options));
    const error = await applyReset('undo-check', rows).catch((caught) => caught);
    globalThis.fetch = realFetch;
    return error;
  }
  const error = await failedReset(changes, () => Promise.reject(new DOMException('', 'TimeoutError')));
  await failedReset([{ from: 1, to: 2 }], async () => new Response('', { status: 409 }));
  return {
    offset: `${changes[0].from} ${formatCount(changes[0].from)} ${sumOf(changes, 'from') > 1}`,
    indented: indentJson('{"a":1.0,"a":[ ],"1":"\\",{"}'),
    nestedIsUnchanged: indentJson(nested) === nested,
    undo: JSON.stringify(storedUndo('undo-check')),
    connectors: [
      '\uFEFF# a comment\r\nname = a\r\ntopics: x,\\\r\n  y\n! another\npath=C:\\\\K\\u00f6ln',
      '# a comment\n{"name": "a", "config": {"max": 9007199254740993}}',
    ].map((text) => parseConnector(text)),
    timeoutIsShown: Boolean(loaded({ data: {}, error }, () => null)[0]),
  };
}

module.exports = async function checkModules({ page }) {
  assert.deepEqual(await page.evaluate(observe, new URL('console/static', page.url()).href), {
    offset: '9223372036854775807 9223372036854775807 true',
    indented: '{\n  "a": 1.0,\n  "a": [],\n  "1": "\\",{"\n}',
    nestedIsUnchanged: true,
    undo: '[{"from":1,"to":9223372036854775807}]',
    connectors: [
      { name: 'a', topics: 'x,y', path: 'C:\\Köln' },
      { name: 'a', max: '9007199254740993' },
    ],
    timeoutIsShown: true,
  });
};
