// Steps in which the console must follow a change. Both tours have them: one with a node down, and one with ACLs.
const assert = require('node:assert/strict');
const { eventually } = require('./browser');
const capture = require('./screenshots');

const TOPIC = 'notes';
const NOTE = { type: 'object', properties: { size: { type: 'number' } }, additionalProperties: false };

/** Calls the node with the tab's login, as another user of it would. */
const call = ({ page }, method, path, body) =>
  page.evaluate(
    async (request) => {
      const headers = { Authorization: sessionStorage.getItem('ottla.authorization'), 'Content-Type': 'application/json' };
      const response = await fetch(request.path, { method: request.method, headers, body: JSON.stringify(request.body) });
      return response.json().catch(() => null);
    },
    { method, path, body },
  );
const topicApi = async (tab) => `v3/clusters/${(await call(tab, 'GET', 'console/api/session')).cluster_id}/topics/${TOPIC}`;
const produce = (tab, text) =>
  eventually(async () =>
    assert.ok((await call(tab, 'POST', `console/api/topics/${TOPIC}/records`, { value: { format: 'text', text } })).offset >= 0),
  );
const newestValue = async (tab) => (await call(tab, 'GET', `console/api/topics/${TOPIC}/records?from=newest`)).records[0].value.text;
const rows = ({ page }) => page.getByRole('table', { name: 'Records' }).locator('tbody tr');

async function readRetention(tab) {
  await tab.visit('topics');
  await tab.ask('Create topic');
  await tab.fill('Name', TOPIC);
  await tab.fill('Replicas', '1');
  await tab.fill('Retention', '7');
  await tab.submit('Create', { text: 'Give the retention a unit' });
  await tab.fill('Retention', '36h');
  await tab.sees('That is 1.5 d.');
  await tab.fill('Other settings', 'retention.ms=2d');
  await tab.submit('Create', { text: 'retention.ms has two values' });
  await capture(tab, 'retention');
  await tab.fill('Other settings', '');
  await tab.submit('Create', { repeated: /exists/ });
}

async function followDeletionsAndSearches(tab) {
  await produce(tab, 'first note');
  await tab.visit('topics', { name: TOPIC, from: 'beginning' });
  await tab.sees('first note');
  await tab.askInMenu('Empty topic');
  await tab.submit('Dry run', { text: 'will be lost' });
  await tab.confirm(TOPIC);
  await tab.submit('Delete');
  await tab.sees('There is no record here yet.');
  await produce(tab, 'one\r\ntwo');
  await tab.press('Search');
  await rows(tab).first().waitFor();
  await tab.fill('Contains text', 'typed');
  await tab.choose('Show values as', 'text');
  await tab.page.waitForURL(/value_format=text/);
  assert.equal(await tab.page.getByLabel('Contains text').inputValue(), 'typed');
}

async function keepUneditedBytes(tab) {
  await rows(tab).first().click();
  await tab.ask('Produce again');
  await tab.page.getByRole('dialog').last().getByLabel('Value', { exact: true }).press('ControlOrMeta+End');
  await tab.page.keyboard.insertText(' more');
  await tab.page.keyboard.press('Escape');
  await tab.sees('Press Escape again');
  await capture(tab, 'escape');
  await tab.press('Produce');
  await tab.page.locator('.toast:popover-open', { hasText: 'Written to partition' }).waitFor();
  if (process.env.SCREENSHOTS) await tab.page.screenshot({ path: `${process.env.SCREENSHOTS}/toast.png`, caret: 'initial' });
  assert.equal(await newestValue(tab), 'one\r\ntwo more');
  await tab.press('Close');
}

async function setContract(tab) {
  const schema = { schemaType: 'JSON', schema: JSON.stringify(NOTE) };
  await eventually(async () => assert.ok((await call(tab, 'POST', `subjects/${TOPIC}-value/versions`, schema)).id));
  await tab.sees(/Contract\s*none/);
  await tab.askInMenu('Contract');
  await tab.fill('Subject of plain JSON values', `${TOPIC}-value`);
  await call(tab, 'PUT', `${await topicApi(tab)}/configs/ottla.schema.validation.mode`, { value: 'count' });
  await tab.submit('Change', { text: 'has changed since the dialog opened' });
  await capture(tab, 'contract');
  await tab.press('Cancel');
  await tab.askInMenu('Contract');
  await tab.fill('Subject of plain JSON values', `${TOPIC}-value`);
  await tab.choose('Wrong records', '');
  await tab.submit('Change', { repeated: /has changed since/ });
  await tab.sees(/Contract\s*plain JSON(?! \()/);
}

async function produceUnderContract(tab) {
  await tab.ask('Produce');
  await tab.fill('Value', '{"size": 1,\n"colour": "red"}');
  await tab.submit('Produce', { text: /Value: .*colour/ });
  await tab.seesFault('"colour"', 'colour');
  await capture(tab, 'contract-refusal');
  await tab.fill('Value', '{"size": -0.0}');
  await tab.submit('Produce');
  await tab.choose('Show values as', 'text');
  await tab.sees('{"size":-0.0}');
  await capture(tab, 'contract-topic');
}

async function registerAgain(tab) {
  await tab.visit('schemas', { name: `${TOPIC}-value` });
  await tab.ask('New version');
  await tab.submit('Dry run', { text: 'This schema is version 1 already' });
  await tab.press('Cancel');
}

async function listClients(tab) {
  await tab.visit('clients');
  await tab.page.getByRole('row', { name: /alice http/ }).first().waitFor();
  await capture(tab, 'clients');
}

module.exports = [
  readRetention,
  followDeletionsAndSearches,
  keepUneditedBytes,
  setContract,
  produceUnderContract,
  registerAgain,
  listClients,
];
