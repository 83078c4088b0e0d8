import { BalancePage } from './balance.js';

/** The sections of the menu that concern the cluster as a whole. */
export const CLUSTER_SECTIONS = [
  ['Balance', BalancePage, BalancePage, 'M12 4v16m-4 0h8M5 7h14M5 7l-3 7h6zm14 0l-3 7h6z'],
];
