// Opens a page from an origin of its own, answers its questions for a login, and prints its lines once the last one shows a text.
// Usage: stream-page.js PAGE PORT USER PASSWORD LAST_TEXT
const fs = require('node:fs');
const http = require('node:http');
const { launch } = require('./console/browser');

const [file, port, user, password, lastText] = process.argv.slice(2);

(async () => {
  const server = http
    .createServer((request, response) => response.setHeader('Content-Type', 'text/html').end(fs.readFileSync(file)))
    .listen(port, '127.0.0.1');
  const browser = await launch();
  try {
    const page = await browser.newPage();
    const answers = [user, password];
    page.on('dialog', (dialog) => dialog.accept(answers.shift()));
    page.on('pageerror', (error) => console.log(`page error: ${error}`));
    await page.clock.install();
    await page.goto(`http://127.0.0.1:${port}/`, { waitUntil: 'commit' });
    await page.waitForFunction(() => document.title === 'live', null, { timeout: 60_000 });
    // To the page, the stream has now been silent for too long, so it opens another.
    const reopened = page.waitForResponse((response) => response.url().includes('ticket='), { timeout: 60_000 });
    await page.clock.fastForward(41_000);
    await reopened;
    console.log('live');
    await page.getByText(lastText).waitFor({ timeout: 180_000 });
    console.log(JSON.stringify(await page.locator('p').allTextContents()));
  } finally {
    await browser.close();
    server.close();
  }
})();
