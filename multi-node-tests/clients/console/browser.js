// Drives the console by roles and labels, as a screen reader would, and collects script errors and policy violations.
const assert = require('node:assert/strict');
const { chromium } = require('playwright-core');

const LIMIT_MS = 90_000;
const faults = [];
const failedRequests = [];

const launch = () =>
  chromium.launch({
    executablePath: process.env.CHROMIUM,
    args: ['--disable-gpu', '--disable-quic', '--disable-background-networking'],
  });

/** Repeats an action that may fail while the cluster settles. */
async function eventually(action) {
  const deadline = Date.now() + LIMIT_MS;
  for (;;) {
    try {
      return await action();
    } catch (error) {
      if (Date.now() > deadline) throw error;
      await new Promise((resolve) => setTimeout(resolve, 300));
    }
  }
}

async function openTab(browser, url) {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  page.setDefaultTimeout(LIMIT_MS);
  page.on('pageerror', (error) => faults.push(error.stack));
  // Chromium logs violations of the content policy as errors.
  page.on('console', (line) => {
    if (line.type() === 'error' && !line.text().startsWith('Failed to load resource')) faults.push(line.text());
  });
  page.on('requestfailed', (request) => failedRequests.push(`${request.url()}: ${request.failure().errorText}`));
  await page.goto(url);
  const dialog = page.getByRole('dialog').last();
  const scope = async () => ((await dialog.count()) ? dialog : page);
  const tab = {
    page,
    async visit(section, query = {}) {
      await page.goto(`${url}/#/${section}?${new URLSearchParams(query)}`);
      await page.getByRole('heading', { level: 1, name: query.name ?? section }).waitFor();
    },
    sees: (text, options) => page.getByText(text).filter({ visible: true }).first().waitFor(options),
    /** For text that the page loads only once, perhaps while a node stalls. */
    seesOrReloads: (text) =>
      eventually(() =>
        tab.sees(text, { timeout: 25_000 }).catch(async (error) => {
          await page.reload();
          throw error;
        }),
      ),
    press: async (name) => (await scope()).getByRole('button', { name, exact: true }).click(),
    async fill(label, text) {
      const control = (await scope()).getByLabel(label, { exact: true });
      if (!(await control.evaluate((element) => element.isContentEditable))) return control.fill(text);
      // An editor keeps its own selection, so it gets the keys of a user.
      await control.press('ControlOrMeta+a');
      return text ? page.keyboard.insertText(text) : page.keyboard.press('Delete');
    },
    choose: async (label, option) => (await scope()).getByLabel(label, { exact: true }).selectOption(option),
    /** The lines in an editor's view, without its messages. */
    async code(label) {
      const editor = dialog.getByLabel(label, { exact: true });
      await editor.waitFor();
      return (await editor.locator('.cm-line').allTextContents()).join('\n');
    },
    /** Waits until an editor shows the message right below the line. */
    seesFault: (line, message) =>
      dialog.locator('.faulty', { hasText: line }).locator('+ .fault', { hasText: message }).waitFor(),
    async ask(name) {
      await tab.press(name);
      await page.locator('dialog form').waitFor();
    },
    /** Opens the dialog of a button in the page's menu. */
    async askInMenu(name) {
      await tab.press('More');
      await tab.ask(name);
    },
    /** Types the name that a deletion asks for. Until then its button must be disabled. */
    async confirm(name) {
      await dialog.getByLabel('Type the name to confirm').waitFor();
      assert.ok(await dialog.locator('button.primary').isDisabled());
      await tab.fill('Type the name to confirm', name);
    },
    /**
     * Submits the dialog until it shows the text, or else until it closes. `repeated` matches the refusal of a retry
     * whose first attempt timed out but took effect.
     */
    submit: (name, { text, repeated } = {}) =>
      eventually(async () => {
        const done = repeated && (await dialog.getByRole('alert').getByText(repeated).count());
        const button = dialog.getByRole('button', { name: done ? 'Cancel' : name, exact: true, disabled: false });
        if (await button.count()) await button.click({ timeout: 5000 });
        await (text
          ? dialog.getByText(text).first().waitFor({ timeout: 3000 })
          : dialog.waitFor({ state: 'detached', timeout: 3000 }));
      }),
    async signIn(password) {
      await tab.fill('User', 'alice');
      await tab.fill('Password', password);
      await page.keyboard.press('Enter');
    },
  };
  return tab;
}

/** Runs the steps in one tab. A script error, a policy violation or an injected element fails the tour. */
async function runTour(url, steps, name) {
  const browser = await launch();
  let tab;
  try {
    tab = await openTab(browser, url);
    for (const step of steps) {
      console.log(step.name);
      await step(tab, name);
      assert.equal(await tab.page.locator('#injected').count(), 0);
      assert.deepEqual(faults, []);
    }
    console.log('The tour is complete');
  } catch (error) {
    console.error(error, faults, failedRequests.slice(-5), await tab?.page.locator('body').innerText());
    process.exitCode = 1;
  } finally {
    await browser.close();
  }
}

module.exports = { eventually, launch, openTab, runTour };
