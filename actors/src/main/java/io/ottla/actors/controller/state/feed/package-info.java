/**
 * Tracks which metadata events each node has been sent, and keeps the recent events that a node may still need.
 *
 * <ul>
 *   <li><b>Feed</b>: the committed metadata events that the controller sends to every registered node, in order.
 *   <li><b>Position</b>: the sequence number of the last event that a node has. The node reports it in each heartbeat response.
 *   <li><b>Weight</b>: the number of changes in an event. It bounds the {@link RecentEvents}.
 * </ul>
 */
@NullMarked
package io.ottla.actors.controller.state.feed;

import org.jspecify.annotations.NullMarked;
