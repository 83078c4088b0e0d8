// The tour's steps that destroy data. They expect the topic "orders", and a subject and a group of the given name.
const assert = require('node:assert/strict');
const { eventually } = require('./browser');
const callNode = require('./node');
const capture = require('./screenshots');

const GONE = /not exist|not host|not found|no topic|no offsets|deleted/i;

async function spareOwnTopics(tab) {
  await tab.visit('topics', { name: '_schemas', tab: 'groups' });
  await tab.sees('It holds all schemas');
  assert.equal(await tab.page.getByRole('button', { name: /^(Produce|More)$/ }).count(), 0);
  await capture(tab, 'own-topic');
}

async function emptyTopic(tab, group) {
  await tab.visit('topics', { name: 'orders', tab: 'groups' });
  await tab.page.getByRole('table', { name: 'Groups' }).getByText(group).waitFor();
  await tab.askInMenu('Empty topic');
  await tab.submit('Dry run', { text: `Groups that have not read all of them: ${group}` });
  await capture(tab, 'delete-records');
  await tab.confirm('orders');
  await tab.submit('Delete');
  await tab.page.locator('.figure-line div', { hasText: /^Records0$/ }).waitFor();
  await tab.visit('groups', { name: group });
  await tab.sees(/\d+ deleted unread/);
  await capture(tab, 'deleted-unread');
}

async function isGone(tab, section, name) {
  await tab.visit(section);
  await tab.page.getByText('Loading…').first().waitFor({ state: 'detached' });
  await tab.page.getByRole('link', { name, exact: true }).waitFor({ state: 'detached' });
}

async function deleteGroup(tab, group) {
  await tab.ask('Delete offsets in orders');
  await tab.confirm(group);
  await tab.submit('Delete', { repeated: GONE });
  await isGone(tab, 'groups', group);
  await eventually(async () => {
    const { undo } = await callNode('/console/api/group/offsets?group=unused', {
      method: 'POST',
      headers: { 'Content-Type': 'application/json' },
      body: '{"changes": [{"topic": "orders", "partition": 0, "from": null, "to": 0}]}',
    });
    assert.equal(undo.length, 1);
  });
  await tab.visit('groups', { name: 'unused' });
  await tab.askInMenu('Delete group');
  await capture(tab, 'delete-group');
  await tab.confirm('unused');
  await tab.submit('Delete', { repeated: GONE });
  await isGone(tab, 'groups', 'unused');
}

async function deleteSubject(tab, subject) {
  await tab.visit('schemas', { name: subject });
  await tab.askInMenu('Change compatibility mode');
  await tab.choose('Compatibility mode', 'FULL_TRANSITIVE');
  await tab.submit('Change');
  await tab.sees('full transitive');
  await tab.askInMenu('Delete version');
  await tab.confirm(subject);
  await tab.submit('Delete', { repeated: GONE });
  await tab.page.locator('.figures div', { hasText: /^Versions1 and 1 deleted$/ }).waitFor();
  await tab.choose('Right version', '2 (deleted)');
  await tab.sees('Version 2 is deleted');
  await capture(tab, 'deleted-version');
  await tab.askInMenu('Delete subject');
  await tab.choose('Deletion', 'true');
  await tab.sees('can no longer be decoded');
  await capture(tab, 'delete-subject');
  await tab.confirm(subject);
  await tab.submit('Delete', { repeated: GONE });
  await isGone(tab, 'schemas', subject);
}

async function deleteTopic(tab) {
  await tab.visit('topics', { name: 'orders' });
  await tab.seesOrReloads(/Backed up to\s*20/);
  await tab.askInMenu('Delete topic');
  await tab.sees(/records will be lost/);
  await tab.sees(/The backup keeps its records up to .* for 7/);
  await tab.page.getByRole('dialog').getByText('production', { exact: true }).waitFor();
  await capture(tab, 'delete-topic');
  await tab.confirm('orders');
  await tab.submit('Delete', { repeated: GONE });
  await isGone(tab, 'topics', 'orders');
}

async function bringTopicBack(tab) {
  await tab.visit('topics');
  await tab.page.getByRole('button', { name: 'Deleted topics' }).click();
  const row = tab.page.getByRole('table', { name: 'Deleted topics' }).getByRole('row', { name: /^orders copy/ });
  await row.first().getByRole('button', { name: 'Bring back' }).click();
  await capture(tab, 'kept-topics');
  await tab.page.getByRole('dialog').getByLabel('Name').fill('orders-old');
  await tab.submit('Dry run', { text: /topic orders-old: \d+ partitions?/ });
  await tab.submit('Bring back');
  await tab.page.getByRole('heading', { name: 'orders-old' }).waitFor();
}

module.exports = [spareOwnTopics, emptyTopic, deleteGroup, deleteSubject, deleteTopic, bringTopicBack];
