package io.ottla.streams.operator;

/**
 * The place of a windowed aggregation in its topology.
 *
 * @param input its position among the inputs of a cogroup, or 0
 * @param onClose whether it emits final results instead of updates
 * @param suppressed whether a later step holds its updates back until their window closes
 */
public record AggregateRole(int input, boolean onClose, boolean suppressed) {
    /** Whether each window has one result. */
    boolean finalResults() {
        return onClose || suppressed;
    }
}
