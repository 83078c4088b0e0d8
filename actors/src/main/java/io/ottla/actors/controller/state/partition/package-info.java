/**
 * Derives a partition's next state and elects its leader. Decisions record the cause of a change in a {@link PartitionDraft}.
 *
 * <ul>
 *   <li><b>Sweep</b>: one cause applied to many partitions, as one event.
 *   <li><b>Active</b>: a broker that is unfenced and not in controlled shutdown. Only such a broker is elected or joins an ISR.
 *   <li><b>ELR</b>: the eligible leader replicas (KIP-966). They are outside the ISR, but have all committed records.
 *   <li><b>Last known leader</b>: the broker that led last, while the partition has no leader.
 *   <li><b>Emptied</b>: a replica whose log was lost, failed or damaged, and that has not been in the ISR since.
 *   <li><b>Stalled</b>: a broker or replica that cannot serve although the broker answers heartbeats.
 *   <li><b>Rest</b>: the delay after a stall, before a broker gets its preferred leaderships back.
 *   <li><b>Link</b>: the Kafka connections between two brokers. A broker <b>gives way</b> when it hands its leaderships to others.
 *   <li><b>Store</b>: the object store of tiered storage.
 * </ul>
 */
@NullMarked
package io.ottla.actors.controller.state.partition;

import org.jspecify.annotations.NullMarked;
