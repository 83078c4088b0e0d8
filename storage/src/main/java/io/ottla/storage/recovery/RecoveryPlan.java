package io.ottla.storage.recovery;

import io.ottla.storage.recovery.RecoveryCase.Result;
import io.ottla.storage.recovery.Trust.Place;
import java.util.ArrayList;
import java.util.List;

/**
 * The case of each range of a log, in order.
 *
 * @param endOffset where the recovered log ends
 */
public record RecoveryPlan(List<Step> steps, long endOffset) {
    /** A range and what recovery does with it. */
    public record Step(Range range, RecoveryCase of) {}

    /** Gives each range its case. The list must not be empty. */
    public static RecoveryPlan of(List<Range> ranges, Trust trust) {
        List<Step> steps = new ArrayList<>();
        Range last = ranges.get(0);
        long end = last.from();
        long leastEnd = trust.lastHoleEnd();
        boolean ended = false;
        for (Range range : ranges) {
            Step step = step(range, ended ? Place.BEHIND_END : trust.placeOf(range));
            steps.add(step);
            ended = step.of().result() == Result.END || step.of().result() == Result.DROPPED;
            if (!ended) {
                last = range;
                end = range.to();
            } else if (step.of() == RecoveryCase.UNUSABLE_TAIL) {
                leastEnd = Math.max(leastEnd, trust.committedTo());
            }
        }
        if (end < leastEnd) {
            // Add a hole up to the known end, because a shorter log would look intact.
            steps.add(step(
                    new Range(last.segment(), 0, 0, end, leastEnd, Range.Finding.MISSING, Range.Note.HOLE),
                    Place.UNFLUSHED));
            end = leastEnd;
        }
        return end < trust.logStart()
                ? new RecoveryPlan(
                        ranges.stream()
                                .map(range -> step(range, Place.BELOW_START))
                                .toList(),
                        trust.logStart())
                : new RecoveryPlan(List.copyOf(steps), end);
    }

    private static Step step(Range range, Place place) {
        return new Step(range, RecoveryCase.of(range.finding(), range.note(), place));
    }

    /** The ranges with this result that contain at least one offset. */
    public List<Range> ranges(Result result) {
        return steps.stream()
                .filter(step -> step.of().result() == result
                        && step.range().from() < step.range().to())
                .map(Step::range)
                .toList();
    }

    /** Whether a range has this case. */
    public boolean has(RecoveryCase wanted) {
        return steps.stream().anyMatch(step -> step.of() == wanted);
    }
}
