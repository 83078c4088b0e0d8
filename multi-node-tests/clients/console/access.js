// Sign-in through an issuer, then access and transactions. ConsoleAccessIT starts both servers: node access.js URL ISSUER_URL
const assert = require('node:assert/strict');
const { eventually, runTour } = require('./browser');
const followingSteps = require('./following');
const capture = require('./screenshots');

const [url, issuer] = process.argv.slice(2);
const HOSTILE = process.env.SCREENSHOTS ? 'billing' : '<img id=injected src=x onerror=alert(1)>"&#?';
const SIGN_IN = 'Sign in at localhost';

const setMode = (mode) => fetch(`${issuer}/mode?is=${mode}`);
const grants = async (type) => (await (await fetch(`${issuer}/grants`)).json())[type] ?? 0;
const row = ({ page }, text) => page.getByRole('row').filter({ hasText: text });

async function sayThatAFileIsMissing(tab) {
  await tab.page.route('**/shell.js', (route) => route.abort());
  await tab.page.reload();
  await tab.sees('The console has not loaded yet');
  await tab.page.unrouteAll({ behavior: 'wait' });
  await tab.page.reload();
}

async function refuseBadAnswers(tab) {
  for (const [mode, message] of [
    ['wrong-state', 'belongs to no sign-in of this tab'],
    ['wrong-nonce', 'its nonce is not that of this sign-in'],
    ['wrong-client', 'ID token is refused'],
    ['opaque', "accepts none of the issuer's tokens"],
    ['denied', 'refuses the sign-in: access_denied'],
  ]) {
    await setMode(mode);
    await tab.press(SIGN_IN);
    await tab.sees(message);
    assert.equal(await tab.page.evaluate(() => sessionStorage.length), 0);
  }
  await capture(tab, 'sign-in-issuer');
}

async function signInAndRenew(tab) {
  await setMode('short-lived');
  await tab.page.goto(`${url}/#/access?tab=quotas`);
  await tab.press(SIGN_IN);
  await tab.sees('alice on node 1');
  await tab.sees('There is no quota');
  assert.equal(tab.page.url(), `${url}/#/access?tab=quotas`);
  const signIns = await grants('authorization_code');
  // The issuer accepts each refresh token once, so a second renewal has used the new one.
  await eventually(async () => {
    await tab.visit('nodes');
    await tab.visit('balance');
    assert.ok((await grants('refresh_token')) >= 2);
  });
  await setMode('');
  assert.equal(await grants('authorization_code'), signIns);
}

async function signInWithoutAClick(tab) {
  const signIns = await grants('authorization_code');
  const [second] = await Promise.all([
    tab.page.context().waitForEvent('page'),
    tab.page.evaluate((address) => void open(address, '_blank', 'noopener'), `${url}/#/transactions`),
  ]);
  await second.getByRole('heading', { level: 1, name: 'Transactions' }).waitFor();
  await second.close();
  assert.equal(await grants('authorization_code'), signIns + 1);

  await tab.page.evaluate(() => {
    sessionStorage.clear();
    sessionStorage.setItem('ottla.authorization', 'Bearer expired');
  });
  await tab.page.reload({ waitUntil: 'commit' });
  await tab.sees('alice on node 1');
  assert.equal(await grants('authorization_code'), signIns + 2);
}

async function manageUsers(tab) {
  await tab.visit('access');
  await tab.ask('Add user');
  await tab.fill('User', HOSTILE);
  await tab.fill('Password', 'one');
  await tab.fill('Password again', 'two');
  await tab.submit('Add', { text: 'The passwords differ' });
  await tab.fill('Password again', 'one');
  await tab.submit('Add', { repeated: /exists/ });
  await tab.sees('SCRAM-SHA-256, SCRAM-SHA-512');
  await capture(tab, 'users');
  await tab.ask(`New password for ${HOSTILE}`);
  await tab.fill('Password', 'two');
  await tab.fill('Password again', 'two');
  await tab.submit('Change');
  await tab.ask(`Delete ${HOSTILE}`);
  await tab.fill('Type the name to confirm', HOSTILE);
  await tab.submit('Delete', { repeated: /not exist/ });
  await tab.sees('There is no SCRAM user');
}

async function manageAcls(tab) {
  await tab.visit('access', { tab: 'acls' });
  await tab.ask('Add ACLs');
  await tab.fill('User', HOSTILE);
  await tab.fill('Name', 'pay');
  await tab.choose('Match', 'prefix');
  await capture(tab, 'add-acls');
  await tab.submit('Add');
  await tab.sees('topic prefix pay');
  await capture(tab, 'acls');
  await tab.visit('access', { tab: 'readers' });
  await tab.fill('Topic', 'payments');
  await tab.press('Show');
  await row(tab, HOSTILE).getByText('allowed READ on the prefix pay').waitFor();
  await capture(tab, 'readers');
  await tab.visit('access', { tab: 'acls' });
  await tab.ask(`Delete User:${HOSTILE} allow read on topic prefix pay`);
  await tab.submit('Delete');
  await eventually(async () => assert.equal(await row(tab, HOSTILE).count(), 1));
}

async function denyWritingOnly(tab) {
  for (const [permission, operation] of [
    ['', 'CONSUMER'],
    ['deny', 'PRODUCER'],
  ]) {
    await tab.ask('Add ACLs');
    await tab.fill('User', 'bob');
    await tab.choose('Permission', permission);
    await tab.choose('Operation', operation);
    await tab.fill('Name', 'reports');
    await tab.submit('Add');
  }
  await tab.page.getByRole('row', { name: /bob deny write/ }).waitFor();
  await tab.visit('access', { tab: 'readers', topic: 'reports' });
  await row(tab, 'User:bob').getByText('allowed READ on topic reports').waitFor();
}

async function manageQuotas(tab) {
  await tab.visit('access', { tab: 'quotas' });
  await tab.ask('Set quota');
  await tab.fill('Value', '10MiB');
  await tab.submit('Set');
  await row(tab, 'User (default)').getByText('10 MiB').waitFor();
  await capture(tab, 'quotas');
  await tab.ask('Delete producer_byte_rate of User (default)');
  await tab.submit('Delete');
  await tab.sees('There is no quota');
}

/** The pages are shown a fault that the node does not have. Its refusals prove that their requests name the right place. */
async function offerRemedies(tab) {
  const place = { topic: 'payments', partition: 0, start_offset: 0, producer_id: 7, last_write_ms: 0 };
  await tab.page.route('**/transactions/open', (route) =>
    route.fulfill({ json: { transactions: [{ ...place, state: 'hanging' }], unsearched: ['secrets'] } }),
  );
  await tab.page.route('**/topics/payments/partitions*', async (route) => {
    const json = await (await route.fetch()).json();
    await route.fulfill({ json: { ...json, data: [{ ...json.data[0], state: 'offline', leader: -1 }] } });
  });
  await tab.visit('transactions');
  await tab.sees('right to read is missing: secrets');
  await capture(tab, 'hanging');
  await tab.ask('Abort in payments-0');
  await tab.fill('Type the name to confirm', 'payments');
  await tab.submit('Abort', { text: "belongs to the transactional id 'till'" });
  await tab.press('Cancel');
  await tab.visit('topics', { name: 'payments', tab: 'partitions' });
  await tab.ask('Force a leader for 0');
  await capture(tab, 'unclean');
  await tab.fill('Type the name to confirm', 'payments');
  await tab.submit('Elect', { text: 'none needs an unclean election' });
  await tab.press('Cancel');
  await tab.page.unrouteAll({ behavior: 'wait' });
}

async function warnOfADeniedSubject(tab) {
  await tab.page.route('**/sample?subject=payments-value*', (route) => route.fulfill({ json: { denied: true } }));
  await tab.visit('topics', { name: 'payments' });
  await tab.ask('Produce');
  await tab.sees('You may not see whether the subject payments-value exists.');
  await capture(tab, 'denied-subject');
  await tab.press('Cancel');
  await tab.page.unrouteAll({ behavior: 'wait' });
}

async function abortTransaction(tab) {
  await tab.visit('transactions');
  await tab.sees('No hanging transaction was found');
  await tab.sees('payments-0');
  await capture(tab, 'transactions');
  await tab.ask('Abort till');
  await tab.fill('Type the name to confirm', 'till');
  await tab.submit('Abort', { repeated: /no open transaction/ });
  await tab.sees('No transaction is open');
}

async function signOut(tab) {
  const { refreshToken } = JSON.parse(await tab.page.evaluate(() => sessionStorage.getItem('ottla.renewal')));
  await setMode('revocation-fails');
  await tab.press('Sign out');
  await tab.sees('The refresh token was not revoked');
  assert.equal(await grants('revoked'), 1);
  const replay = await fetch(`${url}/console/sign-in`, {
    method: 'POST',
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify({ refresh_token: refreshToken }),
  });
  assert.equal(replay.status, 400);
  await tab.page.reload();
  await tab.sees(SIGN_IN);
  assert.equal(await tab.page.evaluate(() => sessionStorage.length + Number('ottla.uses-issuer' in localStorage)), 0);
}

runTour(url, [
  sayThatAFileIsMissing,
  refuseBadAnswers,
  signInAndRenew,
  signInWithoutAClick,
  manageUsers,
  manageAcls,
  denyWritingOnly,
  manageQuotas,
  offerRemedies,
  warnOfADeniedSubject,
  abortTransaction,
  ...followingSteps,
  signOut,
]);
