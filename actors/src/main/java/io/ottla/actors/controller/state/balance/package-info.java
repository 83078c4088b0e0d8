/**
 * Plans and paces all moves of replicas: healing, decommissions, and the spread over racks, disks and brokers. It uses no actors, I/O or
 * clocks.
 *
 * <ul>
 *   <li><b>Round</b>: one pass of the {@link Balancer}. It models the cluster, lets each {@link Goal} plan moves, and starts some of them.
 *   <li><b>Report</b>: a broker's measurement of its log directories and replicas, taken for one round.
 *   <li><b>Healing</b>: giving a partition the replicas that it should have. Names in this package also call it "repair".
 *   <li><b>Away, lost</b>: a broker that has been fenced for a minute, or for {@code ottla.self.heal.after.ms}.
 *   <li><b>Leaving</b>: a broker that is decommissioned ("drained") or unregistered. A broker that is neither leaving nor lost is
 *       <b>staying</b>.
 *   <li><b>Upper mark, lower mark</b>: {@code ottla.balance.disk.high.percent} and {@code ottla.balance.disk.low.percent}. Moving replicas
 *       off a directory above the upper mark <b>relieves</b> it.
 *   <li><b>Cordoned</b>: a log directory that takes no new replicas (KIP-1066). A <b>drain</b> also moves its replicas away.
 *   <li><b>Pinned</b>: a partition that an operator has placed. Healing still moves it; balancing keeps it on its brokers.
 *   <li><b>Settling</b>: the wait after a change of a broker or the controller, before moves begin.
 *   <li><b>Cooldown</b>: the time after a move in which the partition moves neither from nor to the two brokers.
 * </ul>
 */
@NullMarked
package io.ottla.actors.controller.state.balance;

import org.jspecify.annotations.NullMarked;
