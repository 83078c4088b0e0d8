import { notice } from './blocks.js';

const DELETING = new Map([
  ['retention.ms', 'Records older than the new limit'],
  ['retention.bytes', 'The oldest records of partitions above the new limit'],
  ['cleanup.policy', 'Records that the new policy does not keep'],
]);

/** Warns if this value of a topic's or a node's setting can delete records. No value means an unset. */
export function lossNotice(name, value, where) {
  const records = value?.trim() !== '-1' && DELETING.get(name.trim().replace(/^log\./, ''));
  return records ? notice('warning', `${records} are deleted for good, in ${where}.`) : undefined;
}
