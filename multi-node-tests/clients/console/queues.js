// The tour's step through a share group whose worker holds records.
const { eventually } = require('./browser');
const callNode = require('./node');
const capture = require('./screenshots');

module.exports = async function watchQueue(tab) {
  const cluster = `/v3/clusters/${(await callNode('/console/api/session')).cluster_id}`;
  const group = `${cluster}/share-groups/workers`;
  // A new group starts at the end, so records are written until one is leased.
  const lease = () =>
    eventually(async () => {
      await callNode.post(`${cluster}/topics/jobs/records`, { value: { type: 'STRING', data: 'resize' } });
      const { data } = await callNode(`${group}/topics/jobs/records?timeout_ms=500`);
      return data[0].receipt;
    });
  await lease();

  await tab.visit('groups');
  await tab.page.getByRole('row', { name: /workers Share/ }).waitFor();
  await tab.visit('groups', { name: 'workers' });
  await tab.sees('Share group');
  await tab.page.locator('.figures div', { hasText: /^Dead lettersno topic$/ }).waitFor();
  await eventually(async () => {
    await lease();
    await tab.page.locator('.figures div', { hasText: /^Held[1-9]/ }).waitFor({ timeout: 10_000 });
  });
  await tab.page.locator('.figures div', { hasText: /^Dropped0/ }).waitFor();
  await callNode.post(`${group}/receipts/${await lease()}/reject?reason=too+large`, {});
  await tab.page.locator('.figures div', { hasText: /^Dead letters1 open/ }).waitFor();
  await capture(tab, 'queue');

  await tab.ask('Dead letters');
  await tab.submit('Dry run', { text: 'too large' });
  await capture(tab, 'redrive');
  await tab.submit('Apply');
  await tab.page.locator('.figures div', { hasText: /^Dead letters0 open/ }).waitFor();
};
