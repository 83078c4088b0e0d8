// The tour's steps with records. The last one leaves the first record of the topic "orders" open.
const assert = require('node:assert/strict');
const { open } = require('node:fs/promises');
const { eventually } = require('./browser');
const callNode = require('./node');
const capture = require('./screenshots');

const RECORDS = Number(process.env.RECORDS ?? 24_000);
const BATCH = 4000;
const PAYMENT = {
  type: 'record',
  name: 'Payment',
  fields: [
    { name: 'amount', type: { type: 'bytes', logicalType: 'decimal', precision: 12, scale: 2 } },
    { name: 'day', type: { type: 'int', logicalType: 'date' } },
    { name: 'note', type: ['null', 'string'], default: null },
  ],
};
const REFUND = {
  schema: JSON.stringify({ type: 'record', name: 'Refund', fields: [{ name: 'of', type: 'Payment' }] }),
  references: [{ name: 'Payment', subject: 'payments-value', version: 1 }],
  metadata: { properties: { owner: 'billing' }, tags: { 'Refund.of': ['PII'] } },
  ruleSet: {
    domainRules: [{ name: 'reason', kind: 'CONDITION', mode: 'WRITE', type: 'CEL', expr: 'size(message.reason) > 0' }],
  },
};

const post = (path, body, type = 'application/json') =>
  callNode(path, { method: 'POST', headers: { 'Content-Type': type }, body: JSON.stringify(body) });
const rows = ({ page }) => page.getByRole('table', { name: 'Records' }).locator('tbody tr');
const topicsPath = async () => `/v3/clusters/${(await callNode('/console/api/session')).cluster_id}/topics`;

async function withTopics(names, steps) {
  const topics = await topicsPath();
  for (const name of names) {
    await eventually(async () => {
      await post(topics, { topic_name: name, partitions_count: 3 });
      const { data } = await callNode(`/console/api/topics/${name}/partitions`);
      assert.ok(data.every(({ end }) => end === 0));
    });
  }
  await steps();
  // A deletion has no body.
  for (const name of names) await callNode(`${topics}/${name}`, { method: 'DELETE' }).catch(() => null);
}

/** Gives each line of the saved file to `read`, and returns the results. */
async function download(tab, file, read) {
  await tab.ask('Download');
  await tab.choose('File', file);
  const saved = tab.page.waitForEvent('download', { timeout: 600_000 });
  await tab.press('Download');
  const results = [];
  for await (const line of (await open(await (await saved).path())).readLines()) results.push(read(line));
  return results;
}

async function search(tab, fields) {
  for (const [label, text] of Object.entries({ 'Key equals': '', 'Contains text': '', Fields: '', ...fields }))
    await tab.fill(label, text);
  await tab.press('Search');
}

const findAndDownload = (tab) =>
  withTopics(['clicks'], async () => {
    for (let first = 0; first < RECORDS; first += BATCH) {
      const records = Array.from({ length: BATCH }, (_, index) => first + index).map((id) => ({
        key: `k${id}`,
        value: { id, city: id % 10_000 === 7 ? 'Köln' : 'Bonn', page: `/shop/articles/${id % 97}` },
      }));
      const { offsets } = await post('/topics/clicks', { records }, 'application/vnd.kafka.json.v2+json');
      assert.ok(offsets.every(({ offset }) => typeof offset === 'number'));
    }
    await tab.visit('topics', { name: 'clicks' });
    await rows(tab).nth(49).waitFor();
    await capture(tab, 'records');
    await tab.press('Older');
    await rows(tab).nth(99).waitFor();

    await search(tab, { 'Key equals': 'k3' });
    await tab.sees(/1 shown of .* This is the beginning/, { timeout: 600_000 });
    await search(tab, { Fields: 'city = Köln and id > 7' });
    await tab.sees(`${Math.min(50, Math.ceil(RECORDS / 10_000) - 1)} shown of`, { timeout: 600_000 });
    assert.equal((await download(tab, 'csv', String)).length, Math.ceil(RECORDS / 10_000));

    await search(tab, { Fields: 'id = 3 or id = 4', 'End before': '2001-01-01T00:00' });
    await tab.sees('No record matches.');
    await search(tab, { Fields: 'id = 3 or id = 4 or city > 5', 'End before': '' });
    await tab.sees(/2 shown of .* cannot be compared.* This is the beginning/, { timeout: 600_000 });
    await capture(tab, 'doubts');
    assert.equal((await download(tab, 'jsonl', String)).length, 2);
    await tab.sees('The file may be incomplete');
    await capture(tab, 'incomplete');
    await tab.press('Close');

    await search(tab, {});
    await rows(tab).nth(49).waitFor();
    const lines = await download(tab, 'jsonl', (line) => {
      const { decoded, timestamp } = JSON.parse(line);
      return { id: decoded.value.id, time: Date.parse(timestamp) };
    });
    assert.equal(new Set(lines.map(({ id }) => id)).size, RECORDS);
    assert.equal(lines.length, RECORDS);
    assert.ok(lines.every(({ time }, index) => index === 0 || lines[index - 1].time <= time));
  });

const repairDeadLetters = (tab) =>
  withTopics(['payments', 'payments-dlt'], async () => {
    await post('/subjects/payments-value/versions', { schema: JSON.stringify(PAYMENT) });
    await post('/subjects/refunds-value/versions', REFUND);
    await tab.visit('schemas', { name: 'refunds-value' });
    await tab.page.getByRole('table', { name: 'References' }).getByText('payments-value').waitFor();
    await tab.page.getByRole('table', { name: 'Metadata' }).getByText('billing').waitFor();
    await tab.page.getByRole('table', { name: 'Rules' }).getByText('size(message.reason) > 0').waitFor();
    await capture(tab, 'schema-details');

    await tab.visit('topics', { name: 'payments' });
    await tab.ask('Produce');
    assert.match(await tab.code('Value'), /"amount": 0\.00/);
    await tab.choose('Key format', 'long');
    await tab.fill('Key', '20000000');
    await tab.fill('Value', '{"day": "2026-12-26",\n"amount": 19.999\n}');
    await tab.submit('Produce', { text: 'the field amount has more than 2 digits' });
    await tab.seesFault('19.999', 'more than 2 digits');
    await capture(tab, 'produce');
    await tab.fill('Value', '{"amount": "19.99", "day": "2026-12-26"}');
    await tab.submit('Produce');
    await tab.sees('{"amount":19.99,"day":"2026-12-26","note":null}');
    await tab.sees('long?');

    await rows(tab).first().getByText('20000000').click();
    await tab.sees('version 1');
    await tab.ask('Produce again');
    await tab.fill('Topic', 'payments-dlt');
    await tab.fill('Value', '{"amount": 21.84, "day": "2026-12-27", "note": "edited"}');
    await tab.choose('Headers of the record', 'typed');
    await tab.fill('Further headers', 'kafka_dlt-original-topic=payments\nkafka_dlt-exception-message=Too late');
    await tab.press('Produce');
    await tab.sees('Written to partition');

    await tab.visit('topics', { name: 'payments-dlt' });
    await rows(tab).first().getByText('21.84').click();
    await tab.ask('Produce again');
    await tab.choose('Headers of the record', 'typed');
    await tab.choose('Header kafka_dlt-original-topic', 'removed');
    await tab.choose('Header kafka_dlt-exception-message', 'text');
    await capture(tab, 'headers');
    await tab.press('Produce');
    await tab.sees('at offset 1');
    await tab.visit('topics', { name: 'payments-dlt' });
    await tab.ask('Send back');
    await tab.submit('Dry run', { text: 'No header names the origin of 1 other record' });
    await capture(tab, 'send-back');
    await tab.submit('Send back');
    await tab.visit('topics', { name: 'payments', key: '20000000' });
    await tab.sees('"amount":21.84');
    await rows(tab).first().click();
    await tab.page.getByRole('dialog').getByText('"edited"').waitFor();
    assert.equal(await tab.page.getByRole('table', { name: 'Headers' }).count(), 0);
    await tab.press('Next');
    await tab.page.getByRole('dialog').getByText('19.99').waitFor();
    await tab.press('Close');
  });

async function produce(tab, hostile, format, value) {
  await tab.ask('Produce');
  await tab.choose('Key format', 'text');
  await tab.fill('Key', hostile);
  await tab.fill('Headers', `trace=${hostile}`);
  await tab.fill('Partition', '0');
  await tab.choose('Value format', format);
  if (format === 'schema') await tab.fill('Value subject', hostile);
  await tab.fill('Value', value);
  await tab.submit('Produce');
}

async function followRecords(tab, hostile) {
  await tab.visit('topics', { name: 'orders' });
  await produce(tab, hostile, 'schema', '{"id": 9007199254740993, "note": "first"}');
  await produce(tab, hostile, 'base64', 'AAAAAGMC');
  await produce(tab, hostile, 'text', hostile);
  await tab.sees('9007199254740993');
  await tab.sees('there is no schema 99');
  await search(tab, { 'Contains text': 'FIRST' });
  await tab.page.waitForURL(/text=FIRST/);
  await tab.page.reload();
  await tab.sees('9007199254740993');
  assert.equal(await tab.page.getByText('there is no schema 99').count(), 0);
  await rows(tab).last().click();
  await tab.page.getByRole('table', { name: 'Headers' }).getByText(hostile).waitFor();
  await capture(tab, 'record');
}

module.exports = [findAndDownload, repairDeadLetters, followRecords];
