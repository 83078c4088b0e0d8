import { clusterApi, consoleApi, request } from '../../core/api.js';
import { usePolling, useRight } from '../../core/polling.js';
import { changeQuery, withQuery } from '../../core/router.js';
import { h } from '../../core/view.js';
import { card, loaded, notice, primaryButton } from '../../widgets/blocks.js';
import { confirmChange } from '../../widgets/dialog.js';
import { useForm } from '../../widgets/form.js';
import { column, pagedTable, pageOf, proseColumn, SearchBox } from '../../widgets/table.js';
import { post, rowButton, withActions } from './actions.js';

const FIELDS = ['principal', 'resource_type', 'resource_name', 'pattern_type', 'operation', 'permission', 'host'];
const RESOURCES = ['TOPIC', 'GROUP', 'TRANSACTIONAL_ID', 'CLUSTER', 'DELEGATION_TOKEN', 'USER'];
const OPERATIONS = [
  ...['READ', 'WRITE', 'CREATE', 'DELETE', 'ALTER', 'DESCRIBE', 'DESCRIBE_CONFIGS', 'ALTER_CONFIGS', 'ALL'],
  ...['IDEMPOTENT_WRITE', 'CLUSTER_ACTION', 'CREATE_TOKENS', 'DESCRIBE_TOKENS'],
];

const words = (name) => name.toLowerCase().replaceAll('_', ' ');
const optionsOf = (names) => Object.fromEntries(names.map((name) => [name, words(name)]));
const resource = (acl) =>
  acl.resource_type === 'CLUSTER'
    ? 'the cluster'
    : `${words(acl.resource_type)} ${acl.pattern_type === 'PREFIXED' ? 'prefix ' : ''}${acl.resource_name}`;
const sentence = (acl) => `${acl.principal} ${words(acl.permission)} ${words(acl.operation)} on ${resource(acl)}`;
const verdict = (allowed, text) => h('span.badge', { class: allowed ? 'good' : 'critical' }, text);

const ACLS = [
  proseColumn('Principal', (acl) => acl.principal),
  column('Permission', (acl) => verdict(acl.permission === 'ALLOW', words(acl.permission))),
  column('Operation', (acl) => words(acl.operation)),
  proseColumn('Resource', resource),
  column('Host', (acl) => (acl.host === '*' ? 'any' : acl.host)),
];

function addAcl() {
  confirmChange({
    title: 'Add ACLs',
    effect: 'Applies at once, also to open connections. A denial wins over everything that allows.',
    verb: 'Add',
    initial: { resource_type: 'TOPIC', operation: 'CONSUMER' },
    fields: (field, values) => [
      field('user', 'User', { required: true, hint: '* is every user. Group:NAME is a group that tokens list.' }),
      field('deny', 'Permission', { options: { '': 'allow', deny: 'deny' } }),
      field('operation', 'Operation', {
        options: { CONSUMER: 'what a consumer needs', PRODUCER: 'what a producer needs', ...optionsOf(OPERATIONS) },
        hint: values.operation === 'CONSUMER' && 'A consumer needs this on its topics and on its group.',
      }),
      field('resource_type', 'Resource', { options: optionsOf(RESOURCES) }),
      values.resource_type !== 'CLUSTER' && [
        field('name', 'Name', { required: true, hint: '* is every name. A subject is the topic subject:NAME.' }),
        field('prefixed', 'Match', { options: { '': 'this name', prefix: 'names with this prefix' } }),
      ],
      field('host', 'Host', { placeholder: 'Any', hint: 'An IP address or a CIDR range.' }),
    ],
    run: (values) =>
      post('acls', {
        ...values,
        user: values.user.trim(),
        name: values.name?.trim(),
        deny: Boolean(values.deny),
        prefixed: Boolean(values.prefixed),
        host: values.host?.trim() || null,
      }),
  });
}

function deleteAcl(acl) {
  const exactly = Object.fromEntries(FIELDS.map((name) => [name, acl[name]]));
  confirmChange({
    title: 'Delete an ACL',
    effect: `${sentence(acl)}. ${acl.permission === 'DENY' ? 'Deleting a denial widens access.' : 'Open connections lose this right at once.'}`,
    verb: 'Delete',
    danger: true,
    run: () => request('DELETE', withQuery(clusterApi('acls'), exactly)),
  });
}

export function AclsTab() {
  const mayAlter = useRight('ALTER');
  const result = usePolling(clusterApi('acls'), 10_000);
  if (result.error?.message.startsWith('No Authorizer'))
    return notice(null, 'ACLs are switched off.', 'Start the nodes with authorizer.class.name to switch them on.');
  const columns = withActions(ACLS, mayAlter, (acl) => rowButton('Delete', sentence(acl), () => deleteAcl(acl)));
  return card(
    'ACLs',
    [h(SearchBox), mayAlter && primaryButton('Add ACLs', addAcl)],
    loaded(result, ({ data }) => {
      const sorted = data.toSorted((one, other) => (sentence(one) < sentence(other) ? -1 : 1));
      return pagedTable('ACLs', columns, pageOf(sorted, sentence), 'There is no ACL.');
    }),
  );
}

const hosts = ({ from, except }) =>
  from.join(', ').replace('*', 'anywhere') + (except.length ? `, except ${except.join(', ')}` : '');
const READERS = [
  proseColumn('Principal', (row) => (row.principal === 'User:*' ? 'Everybody else' : row.principal)),
  column('May read', (row) => verdict(row.allowed, row.allowed ? 'yes' : 'no')),
  proseColumn('From', (row) => hosts(row) || '–'),
  proseColumn('Reason', (row) => row.reason),
];

export function ReadersTab({ topic }) {
  const { field, submit } = useForm({ topic });
  const result = usePolling(topic && consoleApi('readers', { topic }), 10_000);
  return card(
    topic ? `Who may read ${topic}` : 'Who may read a topic',
    null,
    h(
      'form.toolbar',
      { onSubmit: submit((values) => changeQuery({ topic: values.topic.trim(), page: null })) },
      field('topic', 'Topic', { required: true }),
      h('button', null, 'Show'),
    ),
    topic &&
      loaded(result, ({ data }) =>
        pagedTable(
          'Readers',
          READERS,
          pageOf(data, (row) => row.principal),
        ),
      ),
  );
}
