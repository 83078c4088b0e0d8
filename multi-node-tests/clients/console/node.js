// Calls the node that a tour was started with, beside the browser.
const [url] = process.argv.slice(2);

module.exports = async function callNode(path, options) {
  const headers = { Authorization: `Basic ${btoa('alice:secret')}`, ...options?.headers };
  return (await fetch(url + path, { ...options, headers, signal: AbortSignal.timeout(30_000) })).json();
};
