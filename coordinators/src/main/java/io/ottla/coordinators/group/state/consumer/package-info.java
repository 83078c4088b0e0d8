/**
 * The consumer group protocol (KIP-848): members subscribe, and the coordinator computes a target assignment and
 * reconciles the members partition by partition. Plain objects without actors, clocks, threads or I/O.
 */
@NullMarked
package io.ottla.coordinators.group.state.consumer;

import org.jspecify.annotations.NullMarked;
