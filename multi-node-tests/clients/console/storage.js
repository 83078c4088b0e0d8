// The tour's step through a tiered topic whose only record leaves the disk.
const assert = require('node:assert/strict');
const { eventually } = require('./browser');
const callNode = require('./node');

const SETTINGS = { 'remote.storage.enable': 'true', 'local.retention.ms': '1', 'ottla.tier.roll.ms': '100' };

module.exports = async function watchStorage(tab) {
  const topics = `/v3/clusters/${(await callNode('/console/api/session')).cluster_id}/topics`;
  const configs = Object.entries(SETTINGS).map(([name, value]) => ({ name, value }));
  await eventually(async () => {
    const created = await callNode.post(topics, { topic_name: 'archive', replication_factor: 1, configs });
    assert.match(created.topic_name ?? created.message, /^archive$|exists/);
  });
  await eventually(async () => {
    const written = await callNode.post(`${topics}/archive/records`, { value: { type: 'STRING', data: 'from afar' } });
    assert.equal(written.error_code, 200);
  });

  await tab.visit('topics', { name: 'archive', tab: 'storage' });
  const cells = tab.page.getByRole('table', { name: 'Tiered storage' }).getByRole('row').last().locator('th, td');
  await eventually(async () => {
    const [, first, onDiskFrom, inStoreBelow, inStore, onDisk] = await cells.allInnerTexts();
    assert.deepEqual([first, onDiskFrom, onDisk], ['0', inStoreBelow, '0 B']);
    assert.match(inStore, /^[1-9]/);
  });
  await tab.visit('topics', { name: 'archive' });
  await tab.seesOrReloads('from afar');
  await tab.seesOrReloads('Backed up to');
};
