package io.ottla.streams.operator;

/**
 * The place of a windowed aggregation in its topology.
 *
 * @param input its position among the inputs of a cogroup, or 0
 * @param onClose whether it emits final results instead of updates
 */
public record AggregateRole(int input, boolean onClose) {}
