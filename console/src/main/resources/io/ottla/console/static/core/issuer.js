// The browser's half of the sign-in through OpenID Connect: authorization code with PKCE. The node talks to the issuer.
import { keepToken, request, session, SIGN_IN, USES_ISSUER } from './api.js';

const ATTEMPT = 'ottla.sign-in';
/** A token that is refused this soon would be refused again, so the user is not sent round in circles. */
const TOO_SOON_MS = 10_000;

const ownAddress = () => location.origin + location.pathname;
const base64Url = (bytes) =>
  btoa(String.fromCharCode(...bytes))
    .replaceAll('+', '-')
    .replaceAll('/', '_')
    .replaceAll('=', '');
const random = () => base64Url(crypto.getRandomValues(new Uint8Array(32)));

let returnedMs = -Infinity;
let problem;

const usesIssuer = () => localStorage.getItem(USES_ISSUER) !== null;
const justReturned = () => Date.now() - returnedMs < TOO_SOON_MS;

/** Why the last return from the issuer signed nobody in. */
export const issuerProblem = () =>
  usesIssuer() && justReturned() && !problem ? new Error("The node does not accept the issuer's token.") : problem;

/** Whether a new tab, or one whose token has expired, goes to the issuer without a click. */
export const goesToIssuer = () => usesIssuer() && !justReturned();

export async function goToIssuer({ authorization_endpoint: endpoint, client_id: clientId, scope }) {
  // Without this, the way back from the issuer's form would lead there again.
  localStorage.removeItem(USES_ISSUER);
  if (!isSecureContext) throw new Error('Signing in through the issuer needs https, or a node on this machine.');
  const attempt = { state: random(), nonce: random(), verifier: random(), view: location.hash };
  const challenge = await crypto.subtle.digest('SHA-256', new TextEncoder().encode(attempt.verifier));
  sessionStorage.setItem(ATTEMPT, JSON.stringify(attempt));
  const address = new URL(endpoint);
  Object.entries({
    response_type: 'code',
    client_id: clientId,
    redirect_uri: ownAddress(),
    scope,
    state: attempt.state,
    nonce: attempt.nonce,
    code_challenge: base64Url(new Uint8Array(challenge)),
    code_challenge_method: 'S256',
  }).forEach(([name, value]) => address.searchParams.set(name, value));
  location.assign(address);
}

/** Finishes a sign-in if the issuer has just sent the browser back, and restores the view in which it began. */
export async function returnFromIssuer() {
  const response = new URLSearchParams(location.search);
  if (!response.has('code') && !response.has('error')) return;
  const attempt = JSON.parse(sessionStorage.getItem(ATTEMPT));
  sessionStorage.removeItem(ATTEMPT);
  returnedMs = Date.now();
  history.replaceState(null, '', ownAddress() + (attempt?.view ?? ''));
  dispatchEvent(new HashChangeEvent('hashchange'));
  try {
    keepToken(await redeem(response, attempt));
    localStorage.setItem(USES_ISSUER, 'true');
  } catch (error) {
    problem = error;
    // A node that admits anonymous callers would go on without showing the problem.
    if (attempt) session.set({ signedOut: true });
  }
}

function redeem(response, attempt) {
  if (!attempt || response.get('state') !== attempt.state)
    throw new Error('The answer of the issuer belongs to no sign-in of this tab. Sign in again.');
  if (response.has('error'))
    throw new Error(`The issuer refuses the sign-in: ${response.get('error_description') ?? response.get('error')}`);
  return request('POST', SIGN_IN, {
    code: response.get('code'),
    code_verifier: attempt.verifier,
    redirect_uri: ownAddress(),
    nonce: attempt.nonce,
  });
}
