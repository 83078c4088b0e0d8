import { h } from '../../core/view.js';
import { pageHeader, tabs } from '../../widgets/blocks.js';
import { AclsTab, ReadersTab } from './acls.js';
import { QuotasTab } from './quotas.js';
import { UsersTab } from './users.js';

export function AccessPage({ query }) {
  return [
    pageHeader('Access', 'Who may log in, what they may do, and how much.'),
    tabs({
      Users: () => h(UsersTab),
      ACLs: () => h(AclsTab),
      Readers: () => h(ReadersTab, { topic: query.topic }),
      Quotas: () => h(QuotasTab),
    }),
  ];
}
