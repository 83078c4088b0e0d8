/**
 * The decisions of a mirrored partition's leader, without actors, clocks or I/O.
 *
 * <ul>
 *   <li><b>Source</b>: the partition in another cluster that the mirror copies over a link.
 *   <li><b>Cut</b>: a change that realigns the mirror with its source, such as a truncation, a skip over deleted offsets, or a full new
 *       copy.
 *   <li><b>Aligned follower</b>: one that has fetched in this leader epoch from a position that matches the leader's log.
 *   <li><b>Trouble</b>: the reason why a mirror copies nothing. It may carry a cut as its remedy.
 *   <li><b>Report</b>: the mirror state that the leader asks the controller to store in the metadata.
 *   <li><b>Freeze</b>: a partition refuses producers, so that it reaches a final offset.
 *   <li><b>Failover</b>: the mirror stops copying and aborts its open transactions, so that it can take writes.
 * </ul>
 */
@NullMarked
package io.ottla.actors.partition.state.mirror;

import org.jspecify.annotations.NullMarked;
