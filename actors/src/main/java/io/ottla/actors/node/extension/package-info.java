/**
 * What a node needs from the modules above it: its coordinators and its connections to other nodes.
 *
 * <ul>
 *   <li><b>Coordination</b>: the node's group, transaction and share coordinators, which follow the leaderships of their partitions.
 *   <li><b>Outbound streams</b>: the node's Kafka protocol connections to leaders, to mirrors' source clusters, and to replicas for
 *       repairs.
 *   <li><b>Context</b>: the dependencies that the node passes to the factory of either.
 * </ul>
 */
@NullMarked
package io.ottla.actors.node.extension;

import org.jspecify.annotations.NullMarked;
