/**
 * One replica of a partition: its actor, its roles, and the view that readers see. The package is large because the roles share the
 * replica's private state.
 *
 * <ul>
 *   <li><b>Role</b>: the replica's current state, such as opening, following or leading. It handles one command at a time.
 *   <li><b>View</b>: the role, leader epoch and log that a replica publishes as one immutable object. Its handle gives it to other threads.
 *   <li><b>Feed</b>: a replica's place in the fetch stream to its leader, or to a mirror's source cluster.
 *   <li><b>Force, cut</b>: to fsync, and to truncate.
 *   <li><b>Safe end</b>: the offset below which records are as durable on this replica as the topic requires.
 *   <li><b>Room</b>: the replica's log directory does not count as full.
 *   <li><b>Set aside</b>: to keep dropped records for a while in a stray folder, instead of deleting them.
 *   <li><b>Outdated log</b>: a compacted log that may have missed tombstones, and must be copied again.
 *   <li><b>Store, tier pointer</b>: tiered storage, and the metadata that says which offsets of a partition it holds.
 *   <li><b>Trim</b>: to delete local segments that the store holds.
 *   <li><b>Rebuild, handover</b>: a rebuild replaces the log by an empty one that continues the store. The handover gives it the leader
 *       epochs and the producer state at that offset.
 *   <li><b>Superseded</b>: another replica leads, but this replica's actor is stalled and has not handled that yet.
 *   <li><b>Isolated</b>: a leader hears from neither a controller nor its followers.
 * </ul>
 */
@NullMarked
package io.ottla.actors.partition;

import org.jspecify.annotations.NullMarked;
