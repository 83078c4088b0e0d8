/** Streams groups (KIP-1071): topologies, the assignment of tasks, and the members' way to it. No Akka, I/O or clocks. */
@NullMarked
package io.ottla.coordinators.group.state.streams;

import org.jspecify.annotations.NullMarked;
