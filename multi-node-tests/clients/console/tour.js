// An operator's tasks in the console. ConsoleIT starts the cluster: node tour.js URL_OF_NODE_1 URL_OF_NODE_3 PID_OF_NODE_3
const assert = require('node:assert/strict');
const { eventually, openTab, runTour } = require('./browser');
const clusterSteps = require('./cluster');
const deletionSteps = require('./deletions');
const followingSteps = require('./following');
const checkModules = require('./modules');
const callNode = require('./node');
const watchQueue = require('./queues');
const recordSteps = require('./records');
const capture = require('./screenshots');
const operateServices = require('./services');
const watchStorage = require('./storage');

const [url, victimUrl, victimPid] = process.argv.slice(2);
// Screenshots are for the manual, so they get an ordinary name.
const HOSTILE = process.env.SCREENSHOTS ? 'billing' : '<img id=injected src=x onerror=alert(1)>"&#?';
const MAX_TRANSFERRED_BYTES = 300_000;

const order = (...more) =>
  JSON.stringify({ type: 'record', name: 'Order', fields: [{ name: 'id', type: 'long' }, ...more] });
const seesLag = ({ page }, lag) => page.locator('.figures .lag span', { hasText: new RegExp(`^${lag}$`) }).waitFor();

async function signIn(tab) {
  await tab.signIn('wrong');
  await tab.sees('does not accept these credentials');
  await capture(tab, 'sign-in');
  await tab.signIn('secret');
  await tab.sees('3 of 3');
  // Each URL counts once, because a slow cluster is polled more often.
  const bytes = await tab.page.evaluate(() =>
    performance
      .getEntries()
      .filter((entry, index, all) => all.findIndex(({ name }) => name === entry.name) === index)
      .reduce((sum, entry) => sum + (entry.transferSize ?? 0), 0),
  );
  console.log(`Transferred ${bytes} bytes`);
  assert.ok(bytes > 0 && bytes <= MAX_TRANSFERRED_BYTES);
  // The warning stays unless all three nodes send samples.
  await tab.page.getByText('sends no figures').first().waitFor({ state: 'detached' });
}

async function nameCluster(tab) {
  await tab.page.locator('.cluster-tag.unnamed').waitFor();
  for (const [name, value] of Object.entries({ name: 'production', colour: 'red' })) {
    await eventually(async () =>
      assert.ok((await callNode.post('/console/api/settings', { name: `ottla.cluster.${name}`, value })).done),
    );
  }
  await tab.page.locator('.sidebar [data-colour=red]', { hasText: 'production' }).waitFor();
  assert.match(await tab.page.title(), /^production/);
}

async function createTopic(tab) {
  await tab.visit('topics');
  await tab.ask('Create topic');
  await tab.fill('Name', 'orders');
  await tab.fill('Partitions', '3');
  await tab.fill('Replicas', '3');
  await capture(tab, 'create-topic');
  await tab.submit('Create', { repeated: /exists/ });
  await tab.visit('topics', { name: 'orders' });
  await tab.page.getByRole('link', { name: 'Settings' }).click();
  await tab.ask('Change retention.ms');
  await tab.fill('Value', '36h');
  await tab.confirm('orders');
  await tab.submit('Change');
  await tab.sees('1.5 d');
  await tab.sees('129600000');
  await tab.sees('never');
  await capture(tab, 'settings');
}

async function setWhatHasNoEffect(tab) {
  await tab.visit('topics');
  await tab.ask('Create topic');
  await tab.fill('Name', 'preallocated');
  await tab.fill('Other settings', 'preallocate=true');
  await tab.submit('Create', { text: 'preallocate has no effect' });
  await capture(tab, 'no-effect');
  await tab.press('Close');
  await tab.visit('topics', { name: 'preallocated' });
  await tab.askInMenu('Delete topic');
  await tab.confirm('preallocated');
  await tab.submit('Delete', { repeated: /not exist/ });
}

async function evolveSchema(tab) {
  await tab.visit('schemas');
  await tab.sees('No schema is registered yet');
  await tab.ask('Register schema');
  await tab.fill('Subject', HOSTILE);
  await tab.fill('Schema', order());
  await tab.submit('Dry run', { text: 'is compatible' });
  await tab.submit('Register');
  await tab.ask('New version');
  await tab.fill('Schema', '{\n"type": "record"\n"name": "Order"}');
  await tab.seesFault('"record"', 'A comma or } is missing');
  await tab.fill('Schema', JSON.stringify(JSON.parse(order({ name: 'note', type: 'string' })), null, 2));
  await tab.submit('Dry run', { text: 'is not compatible' });
  await tab.seesFault('"name": "note"', 'note: A field of the new schema has no default');
  await capture(tab, 'incompatible');
  await tab.fill('Schema', order({ name: 'note', type: 'string', default: '' }));
  await tab.submit('Dry run', { text: 'is compatible' });
  await tab.submit('Register');
  await tab.sees(/\+\s+"name": "note"/);
  await capture(tab, 'subject');
  await tab.page
    .getByRole('button', { name: /^Show \d+ equal lines$/ })
    .first()
    .click();
  await tab.page.getByRole('table', { name: 'Differences' }).getByText('"Order"').first().waitFor();
}

async function traceSchema(tab) {
  const register = (subject, body) =>
    eventually(async () => {
      const { id } = await callNode.post(`/subjects/${subject}/versions`, body);
      assert.ok(id);
      return id;
    });
  const money = { schema: '{"type": "fixed", "name": "Money", "size": 8}' };
  const id = await register('money', money);
  await register('old-money', money);
  await eventually(async () => assert.ok([undefined, 40404].includes((await callNode('/subjects/old-money', { method: 'DELETE' })).error_code)));
  await register('orders-shop.Price', { schema: '["null", "Money"]', references: [{ name: 'Money', subject: 'money', version: 1 }] });
  const link = (name) => tab.page.getByRole('link', { name, exact: true });
  await tab.visit('schemas');
  await tab.press('Show deleted');
  await tab.page.getByRole('row', { name: 'old-money deleted' }).waitFor();
  await tab.fill('Schema id', '999');
  await tab.press('Find');
  await tab.sees('No schema has the id 999');
  await tab.fill('Schema id', String(id));
  await tab.press('Find');
  await tab.sees('old-money, version 1 deleted');
  await capture(tab, 'schema-by-id');
  await link('money, version 1').click();
  await link('orders-shop.Price, version 1').waitFor();
  await capture(tab, 'schema-users');
  await tab.visit('schemas', { name: 'old-money' });
  await tab.sees('This subject is deleted');
  await tab.visit('topics', { name: 'orders' });
  await tab.sees(/Cleanup policy\s*delete/);
  await link('orders-shop.Price').waitFor();
  await capture(tab, 'topic');
  await link('orders-shop.Price').click();
  await tab.page.getByRole('table', { name: 'Used by' }).getByRole('link', { name: 'orders', exact: true }).waitFor();
}

async function resetGroup(tab) {
  // A produce request that timed out and was retried may have written its record twice.
  const written = await eventually(async () => {
    const { end } = (await callNode('/console/api/topics/orders/partitions')).data[0];
    assert.ok(end >= 3);
    return end;
  });
  await tab.ask('Reset a group to here');
  await tab.fill('Group', HOSTILE);
  await tab.submit('Dry run', { text: 'first commit' });
  await tab.submit('Reset');
  await seesLag(tab, written);
  await tab.ask('Reset offsets');
  await tab.choose('Reset to', 'end');
  await tab.submit('Dry run', { text: `skips ${written}` });
  await capture(tab, 'reset');
  await tab.submit('Reset');
  await seesLag(tab, 0);
  await tab.ask('Undo reset');
  await tab.submit('Undo');
  await seesLag(tab, written);
  // The first reset can still be undone.
  await tab.page.getByRole('button', { name: 'Undo reset' }).waitFor();
  await capture(tab, 'group');
}

async function browseLists(tab) {
  for (const [section, text] of [
    ['groups', HOSTILE],
    ['schemas', HOSTILE],
    ['topics', 'orders'],
    ['overview', '3 of 3'],
  ]) {
    await tab.visit(section);
    await tab.sees(text);
    await capture(tab, section);
  }
}

async function loseNode(tab) {
  await tab.visit('overview');
  const victim = await openTab(tab.page.context().browser(), victimUrl);
  await victim.signIn('secret');
  await victim.sees('Nodes up');
  // After a false fence, node 3 could hold the only copy that is in sync.
  await eventually(async () => {
    const { data } = await callNode('/console/api/topics/orders/partitions');
    assert.ok(data.every((partition) => partition.in_sync.length === 3));
  });
  process.kill(Number(victimPid), 'SIGKILL');
  await victim.sees('Node 3 does not answer');
  await victim.page.close();
  await tab.sees('3 partitions of orders have too few replicas: node 3 is down since');
  await tab.sees(/Data on disk\s*at least/);
  await capture(tab, 'problems');
  await tab.visit('topics', { name: 'orders', tab: 'partitions' });
  await tab.sees('End offset');
  await capture(tab, 'partitions');
}

async function reconnect(tab) {
  await tab.visit('topics', { name: 'orders' });
  await tab.seesOrReloads('9007199254740993');
  await tab.page.context().setOffline(true);
  await tab.sees('Reconnecting');
  await eventually(async () => {
    const { offsets } = await callNode('/topics/orders', {
      method: 'POST',
      headers: { 'Content-Type': 'application/vnd.kafka.json.v2+json' },
      body: '{"records": [{"value": "written meanwhile"}]}',
    });
    assert.equal(typeof offsets[0].offset, 'number');
  });
  await tab.page.context().setOffline(false);
  await tab.sees('written meanwhile');
}

async function signOut(tab) {
  await tab.press('Sign out');
  await tab.page.getByRole('heading', { name: 'Sign in' }).waitFor();
}

runTour(
  url,
  [
    signIn,
    checkModules,
    nameCluster,
    createTopic,
    setWhatHasNoEffect,
    evolveSchema,
    ...recordSteps,
    resetGroup,
    traceSchema,
    browseLists,
    ...clusterSteps,
    loseNode,
    reconnect,
    ...deletionSteps,
    ...followingSteps,
    watchQueue,
    watchStorage,
    operateServices,
    signOut,
  ],
  HOSTILE,
);
