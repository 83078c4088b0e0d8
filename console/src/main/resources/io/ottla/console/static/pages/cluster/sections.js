import { AccessPage } from './access.js';
import { BalancePage } from './balance.js';
import { NodePage, NodesPage } from './nodes.js';
import { TransactionsPage } from './transactions.js';

/** The sections of the menu that concern the cluster as a whole. */
export const CLUSTER_SECTIONS = [
  ['Nodes', NodesPage, NodePage, 'M12 3l8 4.5v9L12 21l-8-4.5v-9zM4 7.5l8 4.5 8-4.5M12 12v9'],
  ['Balance', BalancePage, BalancePage, 'M12 4v16m-4 0h8M5 7h14M5 7l-3 7h6zm14 0l-3 7h6z'],
  ['Transactions', TransactionsPage, TransactionsPage, 'M7 4H4v16h3M17 4h3v16h-3M8 12l3 3 5-6'],
  ['Access', AccessPage, AccessPage, 'M5 11h14v10H5zM8 11V7a4 4 0 018 0v4'],
];
