// The browser of the benchmark "console". For each URL on standard input it opens that page and prints a line.
// For the console that line has the milliseconds until the first view, and the bytes transferred.
const { createInterface } = require('node:readline');
const { setTimeout: sleep } = require('node:timers/promises');
const { launch } = require('../multi-node-tests/clients/console/browser');

async function main() {
  const browser = await launch();
  const page = await browser.newPage();
  console.log('ready');
  for await (const url of createInterface({ input: process.stdin })) {
    const start = performance.now();
    await page.goto(url);
    // A locator's own waiting backs off to 500 ms, which would distort the time.
    while (url.startsWith('http') && !(await page.getByText('1 of 1').count())) await sleep(20);
    const elapsedMs = performance.now() - start;
    const sizes = await page.evaluate(() => performance.getEntries().map((entry) => entry.transferSize ?? 0));
    console.log(elapsedMs, sizes.reduce((sum, size) => sum + size, 0));
  }
  await browser.close();
}

main().catch((error) => {
  console.error(error.message);
  process.exit(1);
});
