/**
 * Chooses the brokers for the replicas of new partitions, by rack, load and disk space.
 *
 * <ul>
 *   <li><b>Site</b>: a broker with its rack.
 *   <li><b>Awake</b>: a broker that may lead now. One that is fenced or in controlled shutdown is <b>asleep</b>, and gets only followers.
 *   <li><b>Ring</b>: the awake brokers in an order that alternates racks. A <b>round</b> gives each of them one leader.
 *   <li><b>Cordoned</b>: a log directory that takes no new replicas (KIP-1066). Any other directory is <b>open</b>.
 * </ul>
 */
@NullMarked
package io.ottla.actors.controller.state.placement;

import org.jspecify.annotations.NullMarked;
