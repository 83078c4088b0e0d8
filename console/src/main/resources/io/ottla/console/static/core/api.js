import { parseExactly, toBase64 } from './format.js';
import { withQuery } from './router.js';
import { createStore } from './view.js';

const TIMEOUT_MS = 65_000;
const CREDENTIALS = 'ottla.authorization';
const RENEWAL = 'ottla.renewal';
/** A token is renewed when this share of its life has passed. */
const RENEW_AT = 0.8;
const RENEWAL_RETRY_MS = 15_000;

export const SIGN_IN = 'console/sign-in';
const SIGN_OUT = 'console/sign-out';
/** Set for all tabs while the user is signed in through the issuer. It holds no secret. */
export const USES_ISSUER = 'ottla.uses-issuer';

let renewing;

/** The user, the cluster's id and the node's id; `{ signedOut: true }` after a 401, with a `warning` if the sign-out failed. */
export const session = createStore(null);

/** A template tag that encodes each value as one path segment. */
export const path = (parts, ...values) => String.raw(parts, ...values.map(encodeURIComponent));
export const consoleApi = (name, query) => withQuery(`console/api/${name}`, query);
export const clusterApi = (rest) => path`v3/clusters/${session.get().cluster_id}/` + rest;
export const hasCredentials = () => sessionStorage.getItem(CREDENTIALS) !== null;

/** Calls the node. A string body is sent unchanged. Errors carry the HTTP `status`, which is 0 without a response. */
export async function request(method, url, body, signal = AbortSignal.timeout(TIMEOUT_MS)) {
  if (/\/\.\.?(\/|\?|$)/.test(url))
    throw failure(400, 'Browsers cannot address the names "." and "..". Use the command line.');
  if (url !== SIGN_IN && url !== SIGN_OUT) await (renewing ??= renewIfDue().finally(() => (renewing = undefined)));
  const headers = { Accept: 'application/json', 'X-Requested-With': 'ottla-console' };
  if (hasCredentials()) headers.Authorization = sessionStorage.getItem(CREDENTIALS);
  if (body !== undefined) headers['Content-Type'] = 'application/json';
  let response, text;
  try {
    response = await fetch(url, {
      method,
      headers,
      signal,
      cache: 'no-store',
      // The tab may be closed right after a sign-out.
      keepalive: url === SIGN_OUT,
      body: typeof body === 'string' ? body : JSON.stringify(body),
    });
    text = await response.text();
  } catch (error) {
    const timedOut = (signal.reason ?? error).name === 'TimeoutError';
    const cause = timedOut ? 'The request timed out.' : 'The node does not answer.';
    const advice = method === 'GET' ? '' : ' Check whether the change was made before you retry.';
    throw Object.assign(failure(0, cause + advice), { timedOut });
  }
  if (response.status === 401) forgetLogin();
  const json = text && response.headers.get('Content-Type')?.includes('json') ? parseExactly(text) : null;
  // A refused record comes with status 200 and an error code in the body.
  if (!response.ok || json?.error_code >= 400)
    throw failure(response.status, explain(json?.message ?? `HTTP ${response.status}`));
  return json;
}

const failure = (status, message) => Object.assign(new Error(message), { status });

const explain = (message) =>
  message === 'HTTP 404 Not Found'
    ? 'This node does not offer this service to you. Check its --roles and your ACLs.'
    : message;

export async function signIn(authorization) {
  sessionStorage.setItem(CREDENTIALS, authorization);
  session.set(await request('GET', consoleApi('session')));
}

export const basicLogin = (user, password) => `Basic ${toBase64(`${user}:${password}`)}`;

/** A user who has changed their own password stays signed in. */
export function followPassword(user, password) {
  if (user === session.get().user && sessionStorage.getItem(CREDENTIALS)?.startsWith('Basic '))
    sessionStorage.setItem(CREDENTIALS, basicLogin(user, password));
}

/** Keeps a token from the issuer for this tab, with the means to renew it. */
export function keepToken({ token, expires_in: seconds, refresh_token: refreshToken }) {
  sessionStorage.setItem(CREDENTIALS, `Bearer ${token}`);
  sessionStorage.setItem(RENEWAL, JSON.stringify({ refreshToken, dueMs: Date.now() + seconds * 1000 * RENEW_AT }));
}

/** A token that cannot be renewed expires, and the sign-in page then asks the issuer for another. */
async function renewIfDue() {
  const { refreshToken, dueMs } = JSON.parse(sessionStorage.getItem(RENEWAL)) ?? {};
  if (!refreshToken || Date.now() < dueMs) return;
  try {
    const login = await request('POST', SIGN_IN, { refresh_token: refreshToken });
    if (sessionStorage.getItem(RENEWAL)) keepToken(login);
    else await revoke(login.refresh_token);
  } catch (error) {
    const retry = error.status !== 400 && sessionStorage.getItem(RENEWAL);
    if (retry) sessionStorage.setItem(RENEWAL, JSON.stringify({ refreshToken, dueMs: Date.now() + RENEWAL_RETRY_MS }));
    else sessionStorage.removeItem(RENEWAL);
  }
}

function forgetLogin() {
  sessionStorage.removeItem(CREDENTIALS);
  sessionStorage.removeItem(RENEWAL);
  session.set({ signedOut: true });
}

async function revoke(refreshToken) {
  try {
    if (refreshToken) await request('POST', SIGN_OUT, { refresh_token: refreshToken });
  } catch (error) {
    if (session.get()?.signedOut) session.set({ signedOut: true, warning: error.message });
  }
}

export function signOut() {
  const { refreshToken } = JSON.parse(sessionStorage.getItem(RENEWAL)) ?? {};
  localStorage.removeItem(USES_ISSUER);
  forgetLogin();
  return revoke(refreshToken);
}
