/**
 * The draft of a partition's next state, the election of its leader, and the sweep over all partitions. Every decision
 * that changes a partition uses them.
 */
@NullMarked
package io.ottla.actors.controller.state.partition;

import org.jspecify.annotations.NullMarked;
