import { SIGN_IN, basicLogin, signIn } from '../core/api.js';
import { goesToIssuer, goToIssuer, issuerProblem } from '../core/issuer.js';
import { usePolling } from '../core/polling.js';
import { h, useEffect, useState } from '../core/view.js';
import { brand, notice, primaryButton } from '../widgets/blocks.js';
import { useForm } from '../widgets/form.js';

async function logIn({ method, user, password, token }) {
  try {
    await signIn(method === 'Token' ? `Bearer ${token.trim()}` : basicLogin(user, password));
  } catch (error) {
    throw error.status === 401 ? new Error('The cluster does not accept these credentials.') : error;
  }
}

function IssuerSignIn({ issuer }) {
  const [error, setError] = useState(issuerProblem());
  const go = () => goToIssuer(issuer).catch(setError);
  useEffect(() => {
    if (goesToIssuer()) go();
  }, []);
  return h(
    'div.stack',
    null,
    error && notice('critical', error.message),
    primaryButton(`Sign in at ${new URL(issuer.authorization_endpoint).hostname}`, go),
    h('p.muted.otherwise', null, 'or'),
  );
}

export function SignInPage({ warning }) {
  const offer = usePolling(SIGN_IN, 0);
  const issuer = offer.data?.oidc;
  const { field, values, submit, busy, problem } = useForm({ method: 'Password' });
  const secret = { type: 'password', required: true, autocomplete: 'current-password' };
  return h(
    'main.card.entrance',
    null,
    brand(),
    h('h1', null, 'Sign in'),
    !isSecureContext &&
      notice('warning', 'This connection is not encrypted.', 'Others on the network can read your credentials.'),
    warning && notice('warning', 'The refresh token was not revoked. Sign out at the issuer too.', warning),
    offer.error?.status === 502 && notice('warning', offer.error.message),
    issuer && h(IssuerSignIn, { issuer }),
    h(
      'form.stack',
      { onSubmit: submit(logIn) },
      field('method', 'Method', { options: ['Password', 'Token'] }),
      values.method === 'Token'
        ? field('token', 'Bearer token', secret)
        : [field('user', 'User', { required: true, autocomplete: 'username' }), field('password', 'Password', secret)],
      problem,
      h('button', { class: !issuer && 'primary', disabled: busy }, 'Sign in'),
    ),
  );
}
