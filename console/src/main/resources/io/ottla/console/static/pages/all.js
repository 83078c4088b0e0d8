// Every page but the overview. The first view does not wait for them.
export { AccessPage } from './cluster/access.js';
export { BalancePage } from './cluster/balance.js';
export { ClientPage, ClientsPage } from './cluster/clients.js';
export { NodePage, NodesPage } from './cluster/nodes.js';
export { TransactionsPage } from './cluster/transactions.js';
export { ConnectorPage } from './connectors/connector.js';
export { ConnectorsPage } from './connectors/list.js';
export { GroupPage } from './groups/group.js';
export { GroupsPage } from './groups/list.js';
export { LinkPage } from './mirrors/link.js';
export { MirrorsPage } from './mirrors/list.js';
export { SchemasPage } from './schemas/list.js';
export { SubjectPage } from './schemas/subject.js';
export { ApplicationPage, StreamsPage } from './streams/applications.js';
export { TopicsPage } from './topics/list.js';
export { TopicPage } from './topics/topic.js';
