// Checks the console's modules that need a browser. The function runs in the browser and replaces fetch for one group.
const assert = require('node:assert/strict');

async function observe(base) {
  const { formatCount, parseExactly, sumOf } = await import(`${base}/core/format.js`);
  const { applyReset, storedUndo } = await import(`${base}/core/undo.js`);
  const { loaded } = await import(`${base}/widgets/blocks.js`);
  const { parseConnector } = await import(`${base}/pages/connectors/files.js`);
  const changes = parseExactly('[{"from":9223372036854775807,"to":1}]');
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
    undo: JSON.stringify(storedUndo('undo-check')),
    connector: parseConnector('# a comment\n{"name": "a", "config": {"max": 9007199254740993}}'),
    timeoutIsShown: Boolean(loaded({ data: {}, error }, () => null)[0]),
  };
}

module.exports = async function checkModules({ page }) {
  assert.deepEqual(await page.evaluate(observe, new URL('console/static', page.url()).href), {
    offset: '9223372036854775807 9223372036854775807 true',
    undo: '[{"from":1,"to":9223372036854775807}]',
    connector: { name: 'a', max: '9007199254740993' },
    timeoutIsShown: true,
  });
};
