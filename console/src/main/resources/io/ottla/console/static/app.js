import { consoleApi, session } from './core/api.js';
import { returnFromIssuer } from './core/issuer.js';
import { usePolling } from './core/polling.js';
import { h, render, useLayoutEffect } from './core/view.js';
import { SignInPage } from './pages/sign-in.js';
import { Shell } from './shell.js';
import { brand, loaded } from './widgets/blocks.js';

function Connecting() {
  const result = usePolling(consoleApi('session'), 0);
  useLayoutEffect(() => {
    if (result.data) session.set(result.data);
  }, [result.data]);
  return h(
    'main.entrance',
    null,
    brand(),
    loaded(result, () => null),
  );
}

function App() {
  const current = session.use();
  if (!current) return h(Connecting);
  return current.signedOut ? h(SignInPage, { warning: current.warning }) : h(Shell);
}

await returnFromIssuer();
const root = document.getElementById('app');
root.replaceChildren();
render(h(App), root);
