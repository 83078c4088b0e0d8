package io.ottla.coordinators.delivery.state;

import io.ottla.limits.conventions.HandledLetters;
import io.ottla.limits.conventions.LetterCall;
import io.ottla.limits.conventions.LetterCall.Answer;

/**
 * Decides the calls on a share partition's dead letters. A redrive makes the job's own offset available again. One write stores that and
 * the letter's end, so a letter is redriven once.
 */
public final class Redrives {
    /** With the other bounds, they keep a state within one batch of its topic. */
    private static final int MAX_UNFINISHED = 10_000;

    private static final int MAX_RANGES = 2_000;

    private Redrives() {}

    /** Where the letter of a redriven job is. */
    public record Place(HandledLetters.Source source, long offset) {}

    static Answer decide(LetterCall call, InFlight records, long logStart) {
        HandledLetters before = records.handled();
        if (before.has(call.source(), call.range().last())) {
            return Answer.HANDLED_BEFORE;
        }
        HandledLetters after = before.with(call.source(), call.range());
        if (after.ranges() > MAX_RANGES) {
            return Answer.TOO_MANY_GAPS;
        }
        if (call.kind() != LetterCall.Kind.DISMISS) {
            if (!records.at(call.job()).state().isFinal()) {
                return Answer.UNFINISHED;
            } else if (call.job() < logStart && call.kind() != LetterCall.Kind.REDRIVE_COPY) {
                return Answer.GONE;
            } else if (records.runs().redriven() >= MAX_UNFINISHED) {
                return Answer.NO_ROOM;
            }
            records.reopen(
                    call.job(),
                    1
                            + ((long) after.indexOf(call.source()) << LetterCall.OFFSET_BITS)
                            + call.range().last());
        }
        records.handle(after);
        return Answer.DONE;
    }

    /** What {@link Standing#letter} stands for. */
    static Place place(long letter, HandledLetters handled) {
        return new Place(
                handled.books()
                        .get((int) ((letter - 1) >>> LetterCall.OFFSET_BITS))
                        .source(),
                (letter - 1) & ((1L << LetterCall.OFFSET_BITS) - 1));
    }
}
