// The tour's steps with records. The last one leaves the first record of the topic "orders" open.
const assert = require('node:assert/strict');
const capture = require('./screenshots');

async function produce(tab, hostile, format, value) {
  await tab.ask('Produce');
  await tab.choose('Key format', 'STRING');
  await tab.fill('Key', hostile);
  await tab.fill('Headers', `trace=${hostile}`);
  await tab.fill('Partition', '0');
  await tab.choose('Value format', format);
  if (format === 'SCHEMA') await tab.fill('Value subject', hostile);
  await tab.fill('Value', value);
  await tab.submit('Produce');
}

async function followRecords(tab, hostile) {
  await tab.visit('topics', { name: 'orders' });
  await produce(tab, hostile, 'SCHEMA', '{"id": 9007199254740993, "note": "first"}');
  await produce(tab, hostile, 'BINARY', 'AAAAAGMC');
  await produce(tab, hostile, 'STRING', hostile);
  await tab.page.getByRole('table', { name: 'Records' }).waitFor();
  await tab.seesOrReloads('9007199254740993');
  await tab.seesOrReloads('there is no schema 99');
  await capture(tab, 'records');
  await tab.fill('Contains text', 'FIRST');
  await tab.press('Search');
  await tab.page.waitForURL(/text=FIRST/);
  await tab.page.reload();
  await tab.seesOrReloads('9007199254740993');
  assert.equal(await tab.page.getByText('there is no schema 99').count(), 0);
  await tab.page.getByRole('table', { name: 'Records' }).getByRole('link').last().click();
  await tab.page.getByRole('table', { name: 'Headers' }).getByText(hostile).waitFor();
  await capture(tab, 'record');
}

module.exports = [followRecords];
