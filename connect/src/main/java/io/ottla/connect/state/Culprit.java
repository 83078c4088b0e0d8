package io.ottla.connect.state;

import java.util.List;

/**
 * The record on which a task has failed, or the batch that holds it.
 *
 * @param text names it for people
 * @param spans identify it across runs; two culprits are the same if any of their spans overlap
 */
public record Culprit(String text, List<Span> spans) {
    /** The positions from first to last in a sequence of records. */
    public record Span(Object sequence, long first, long last) {
        boolean overlaps(Span other) {
            return sequence.equals(other.sequence) && first <= other.last && other.first <= last;
        }
    }

    /** Whether both have a record in common. */
    public boolean overlaps(Culprit other) {
        return spans.stream().anyMatch(span -> other.spans.stream().anyMatch(span::overlaps));
    }
}
