/**
 * One node of the broker: it registers with the controller, receives the metadata, and starts and stops its replicas.
 *
 * <ul>
 *   <li><b>Incarnation</b>: the random id of one run of the node, which comments also call a process.
 *   <li><b>Ready, serving</b>: a node is ready when it is registered and its logs are open. It serves once the controller has unfenced it.
 *   <li><b>Silence</b>: {@code ottla.silence.ms}, the time without contact after which a broker is fenced.
 *   <li><b>Absent, failed</b>: a log directory that could not be opened at the start, and one whose disk has failed since.
 *   <li><b>Stalled</b>: a log directory whose disk calls hang or keep being slow.
 *   <li><b>Cordoned</b>: a log directory that an operator has closed to new replicas.
 *   <li><b>Held logs</b>: the list of the logs that the node has had, which distinguishes a lost log from a new one.
 *   <li><b>Shortened log</b>: one that lacks records which had been fsynced.
 *   <li><b>Unclaimed log</b>: one that the metadata does not assign to this node. It is set aside, and deleted later.
 *   <li><b>Counted on</b>: the controller relies on a replica as leader, in the ISR or in the ELR.
 *   <li><b>Round</b>: the partition actors that one thread runs before it wakes the threads that wait for their results.
 * </ul>
 */
@NullMarked
package io.ottla.actors.node;

import org.jspecify.annotations.NullMarked;
