// Calls the node that a tour was started with, beside the browser.
const [url] = process.argv.slice(2);

async function callNode(path, options) {
  const headers = { Authorization: `Basic ${btoa('alice:secret')}`, ...options?.headers };
  return (await fetch(url + path, { ...options, headers, signal: AbortSignal.timeout(30_000) })).json();
}

callNode.post = (path, body) =>
  callNode(path, { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(body) });

module.exports = callNode;
