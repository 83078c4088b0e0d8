/**
 * How readers wait for a replica: for its records, its views and its disk.
 *
 * <ul>
 *   <li><b>Waiter</b>: a parked fetch that is woken when there may be more to read.
 *   <li><b>Listener</b>: a subscriber to every change of a replica's view, such as a follower's fetch session.
 *   <li><b>Read-ahead</b>: a read on a disk thread that brings records into the page cache, so that no event loop blocks on them.
 *   <li><b>Unfinished job</b>: a record that a queue has still to read or to acknowledge, and that the default retention keeps.
 * </ul>
 */
@NullMarked
package io.ottla.actors.partition.readers;

import org.jspecify.annotations.NullMarked;
