/**
 * A whole cluster in one thread: the controller's rules and real replicas with their logs, joined by a network that fails and by nodes
 * that crash. The actors and the Kafka port are replaced.
 */
@NullMarked
package io.ottla.actors.simulation.cluster;

import org.jspecify.annotations.NullMarked;
