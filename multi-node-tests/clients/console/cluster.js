// The tour's steps with nodes and replicas. All three nodes are up.
const assert = require('node:assert/strict');
const { eventually } = require('./browser');
const callNode = require('./node');
const capture = require('./screenshots');

// The list of topics hides it, so later steps do not see it.
const TOPIC = '_archive';

const send = (method, path, body, type = 'application/json') =>
  callNode(path, { method, headers: { 'Content-Type': type }, body: JSON.stringify(body) });
const topicsApi = async () => `/v3/clusters/${(await callNode('/console/api/session')).cluster_id}/topics`;
const partition = async () => (await callNode(`/console/api/topics/${TOPIC}/partitions`)).data[0];
const row = ({ page }, text) => page.getByRole('row').filter({ hasText: text });

async function fillTopic() {
  const records = Array.from({ length: 8 }, () => ({ value: 'x'.repeat(100_000) }));
  await eventually(async () => {
    await send('POST', await topicsApi(), { topic_name: TOPIC, partitions_count: 1, replication_factor: 1 });
    await send(
      'POST',
      `/topics/${TOPIC}`,
      { records: [...records, ...records, ...records] },
      'application/vnd.kafka.json.v2+json',
    );
    assert.ok((await partition()).end >= 48);
  });
}

async function startSlowMove(tab) {
  await tab.ask('Move replicas');
  await tab.fill('Replicas', '2');
  await tab.fill('Throttle', '1KiB');
  await tab.submit('Dry run', { text: 'To copy' });
  await capture(tab, 'move-plan');
  await tab.submit('Move', { repeated: /have changed/ });
  await tab.sees('At most 1 KiB/s');
}

async function moveReplicas(tab) {
  await fillTopic();
  await tab.visit('topics', { name: TOPIC, tab: 'partitions' });
  await startSlowMove(tab);
  await capture(tab, 'moves');
  await tab.ask('Cancel all');
  await tab.submit('Take back', { repeated: /none of these/ });
  await tab.page.getByText('Running moves').waitFor({ state: 'detached' });
  await eventually(async () => assert.equal((await partition()).replicas.length, 1));

  await startSlowMove(tab);
  await tab.ask('Throttle');
  await tab.fill('Throttle', '');
  await tab.submit('Change', { repeated: /no partition/ });
  await eventually(async () => assert.equal((await partition()).replicas.length, 2));
  await tab.ask('Elect leaders');
  await tab.submit('Elect');
}

async function changeNodeSetting(tab) {
  await tab.visit('nodes');
  await tab.sees('Settings of all nodes');
  await capture(tab, 'nodes');
  await tab.page.getByRole('link', { name: 'Node 2' }).click();
  await tab.page.getByLabel('Filter by name').fill('log.retention.bytes');
  await tab.ask('Change log.retention.bytes');
  await tab.fill('Value', '1TiB');
  await tab.confirm('log.retention.bytes');
  await tab.submit('Change');
  await row(tab, '1099511627776').getByText('node', { exact: true }).waitFor();
  await tab.page.getByLabel('Filter by name').fill('');
  await capture(tab, 'node');
  await tab.ask('Unset log.retention.bytes');
  await tab.confirm('log.retention.bytes');
  await tab.submit('Unset', { repeated: /is not set/ });
  await row(tab, '1099511627776').waitFor({ state: 'detached' });
  await tab.page.getByRole('link', { name: 'Log levels' }).click();
  await tab.ask('Change root');
  await capture(tab, 'log-level');
  await tab.submit('Change');
}

/** The cluster is balanced, so the page is shown a plan with a move. Its orders go to the node. */
async function orderBalancer(tab) {
  let change = { planned_moves: 1, executing: false };
  await tab.page.route('**/console/api/balance', async (route) => {
    const plan = await callNode('/console/api/balance');
    await route.fulfill({ json: { ...plan, ...change } });
  });
  await tab.visit('balance');
  await tab.sees('Preferred leaders');
  await capture(tab, 'balance');
  await tab.ask('Execute');
  change = { running_moves: 1 };
  await tab.submit('Execute');
  await tab.ask('Cancel moves');
  await tab.submit('Cancel moves');
  await tab.page.unrouteAll({ behavior: 'wait' });
  await eventually(async () => assert.equal((await callNode('/console/api/balance')).mode, 'plan'));
}

async function seeThatAclsAreOff(tab) {
  await tab.visit('access', { tab: 'acls' });
  await tab.sees('ACLs are switched off');
}

module.exports = [moveReplicas, changeNodeSetting, orderBalancer, seeThatAclsAreOff];
