import { consoleApi, followPassword } from '../../core/api.js';
import { usePolling, useRight } from '../../core/polling.js';
import { pageUrl } from '../../core/router.js';
import { h } from '../../core/view.js';
import { card, loaded, notice, primaryButton } from '../../widgets/blocks.js';
import { confirmChange } from '../../widgets/dialog.js';
import { pagedTable, pageOf, proseColumn, SearchBox } from '../../widgets/table.js';
import { post, rowButton, withActions } from './actions.js';

const SECRET = { type: 'password', required: true, autocomplete: 'new-password' };
const USERS = [
  proseColumn('User', ({ name }) =>
    h('a', { href: pageUrl('access', { tab: 'acls', search: `User:${name} ` }) }, name),
  ),
  proseColumn('Mechanisms', (user) => user.mechanisms.join(', ')),
];

const passwordFields = (field) => [field('password', 'Password', SECRET), field('repeated', 'Password again', SECRET)];

function withPassword(endpoint, name, { password, repeated }) {
  if (password !== repeated) throw new Error('The passwords differ.');
  return post(endpoint, { name, password });
}

function addUser() {
  confirmChange({
    title: 'Add a user',
    effect: 'The user can log in with SCRAM-SHA-256 and SCRAM-SHA-512. ACLs say what they may do.',
    verb: 'Add',
    fields: (field, { user }) => [
      field('user', 'User', { required: true, autocomplete: 'off' }),
      user?.includes(':') && notice('warning', 'A name with a colon cannot sign in here, or log in over HTTP.'),
      passwordFields(field),
    ],
    run: (values) => withPassword('users', values.user.trim(), values),
  });
}

function changePassword(name) {
  confirmChange({
    title: `Change the password of ${name}`,
    effect: 'The old password no longer logs in.',
    verb: 'Change',
    fields: passwordFields,
    run: (values) => withPassword('users/password', name, values).then(() => followPassword(name, values.password)),
  });
}

function deleteUser(name) {
  confirmChange({
    title: `Delete ${name}`,
    effect: 'The password is lost, and the user can no longer log in. Their ACLs and quotas remain.',
    verb: 'Delete',
    danger: true,
    lost: name,
    run: () => post('users/delete', { name }),
  });
}

export function UsersTab() {
  const mayAlter = useRight('ALTER');
  const columns = withActions(USERS, mayAlter, ({ name }) => [
    rowButton('New password', `for ${name}`, () => changePassword(name)),
    rowButton('Delete', name, () => deleteUser(name)),
  ]);
  return card(
    'Users',
    [h(SearchBox), mayAlter && primaryButton('Add user', addUser)],
    loaded(usePolling(consoleApi('users'), 10_000), ({ data }) => {
      const page = pageOf(data, (user) => user.name);
      return pagedTable('Users', columns, page, 'There is no SCRAM user. Users from files and issuers are not listed.');
    }),
  );
}
