// Connectors, links and stream applications need further processes, so these pages are checked with fixed responses.
const assert = require('node:assert/strict');
const capture = require('./screenshots');

function responses(name) {
  const unit = { state: 'RUNNING', worker_id: '127.0.0.1:8080', restarts: 0 };
  const failed = {
    ...unit,
    id: 0,
    state: 'FAILED',
    lag: 1204,
    restarts: 3,
    last_error: 'Connection refused',
    trace: name,
  };
  const status = { name, type: 'sink', connector: unit, tasks: [failed] };
  const mirror = {
    mirror_topic_name: 'orders',
    state: 'MIRRORING',
    num_partitions: 3,
    lag: 12,
    lag_is_exact: true,
    message: 'would pause',
  };
  const health = { state: 'RUNNING', lag: 7, restarts: 0, reason: '' };
  const nodes = [
    { name: 'read', type: 'source', topics: ['orders'], successors: ['count', 'copy'] },
    { name: 'count', type: 'processor', stores: ['counts'], successors: ['write'] },
    { name: 'copy', type: 'sink', topics: ['audit'], successors: [] },
    { name: 'write', type: 'sink', topics: ['totals'], successors: [] },
  ];
  const application = {
    id: name,
    ...health,
    unreachable: [],
    stores: ['counts'],
    instances: [{ node: 1, tasks: [], ...health }],
    topology: [{ id: 0, nodes }],
  };
  return [
    [/^\/connectors$/, { [name]: { status } }],
    [/^\/connectors\//, status],
    [
      /^\/connectors\/.*\/config$/,
      { name, 'connector.class': 'Sink', 'connection.password': 'hunter2', pin: '4711', size: '1' },
    ],
    [/^\/connector-plugins\//, [{ name: 'pin', type: 'PASSWORD' }]],
    [
      /\/links$/,
      {
        data: [
          {
            link_name: name,
            link_state: 'ACTIVE',
            bootstrap_servers: 'east:9092',
            topic_names: ['orders'],
            problems: {},
          },
        ],
      },
    ],
    [
      /\/links\/[^/]+$/,
      {
        problems: { audit: 'The topic exists here already' },
        stalled: { since: '2026-01-02T03:04:05Z', reason: 'The source does not answer' },
      },
    ],
    [/\/links\/.*\/mirrors/, { data: [mirror] }],
    [/\/links\/.*\/configs$/, { data: [{ name: 'topics', value: 'orders' }] }],
    [/^\/streams\/applications$/, { applications: [application], unreachable: [] }],
    [/^\/streams\/applications\//, application],
  ];
}

/** The secrets are masked, and an edit sends only what has changed. */
async function editConnector(tab) {
  assert.equal(await tab.page.getByRole('button', { name: 'Resume' }).count(), 0);
  await tab.page.getByRole('link', { name: 'Settings' }).click();
  await tab.sees('connection.password');
  assert.doesNotMatch(await tab.page.locator('main').innerText(), /hunter2|4711/);
  await capture(tab, 'connector-settings');
  await tab.ask('Edit');
  const shown = await tab.code('Settings');
  await tab.fill('Settings', shown.replace('"size": "1"', '"size": one'));
  await tab.seesFault('"size": one', 'Expected a JSON value');
  await capture(tab, 'connector-editor');
  await tab.fill('Settings', shown.replace('"size": "1"', '"size": 2'));
  const changedMeanwhile = (route) => route.fulfill({ json: { 'connector.class': 'Sink', size: '7' } });
  await tab.page.route('**/connectors/*/config', changedMeanwhile);
  await tab.submit('Save', { text: 'has changed since the dialog opened' });
  await tab.page.unroute('**/connectors/*/config', changedMeanwhile);
  const patch = tab.page.waitForRequest((request) => request.method() === 'PATCH');
  await tab.submit('Save');
  assert.deepEqual((await patch).postDataJSON(), { size: '2' });
  await tab.press('Show secrets');
  await tab.sees('hunter2');
}

module.exports = async function operateServices(tab, name) {
  const changes = [];
  let lastBody;
  for (const [pattern, json] of responses(name)) {
    await tab.page.route(
      (url) => pattern.test(url.pathname),
      (route) => {
        const request = route.request();
        if (request.method() !== 'GET')
          changes.push(`${request.method()} ${request.url().split(encodeURIComponent(name))[1]}`);
        if (request.method() === 'POST') lastBody = request.postDataJSON();
        return route.fulfill({ json });
      },
    );
  }
  for (const [section, text, command] of [
    ['connectors', 'Since last record', 'Pause'],
    ['mirrors', 'mirroring', 'Pause'],
    ['streams', 'Subtopology 0', 'Stop'],
  ]) {
    await tab.visit(section);
    await capture(tab, section);
    await tab.page.getByRole('link', { name }).click();
    await tab.sees(text);
    await capture(tab, `${section}-detail`);
    if (section === 'connectors') await editConnector(tab);
    if (section === 'mirrors') {
      await tab.sees('The topic exists here already');
      await tab.sees('The source does not answer');
      await tab.ask('Reverse');
      await tab.submit('Dry run', { text: 'would pause' });
      await tab.submit('Reverse');
      await tab.ask('Fail over');
      await tab.submit('Dry run', { text: 'would pause' });
      await tab.page.getByRole('dialog').getByRole('button', { name: 'Fail over' }).click();
      await tab.page.getByRole('dialog').getByRole('button', { name: 'Close' }).click();
      assert.deepEqual(lastBody, { mirror_topic_name_pattern: '.*' });
    }
    await tab.ask(command);
    if (section === 'mirrors') await tab.submit('Dry run', { text: 'would pause' });
    await tab.submit(command);
  }
  assert.deepEqual(changes, [
    'PATCH /config',
    'PUT /pause',
    'POST /mirrors:truncate-and-restore?validate_only=true',
    'POST /mirrors:truncate-and-restore',
    'POST /mirrors:failover?validate_only=true',
    'POST /mirrors:failover',
    'POST /mirrors:pause?validate_only=true',
    'POST /mirrors:pause',
    'DELETE ',
  ]);
};
