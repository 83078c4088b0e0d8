package io.ottla.tiernode.job;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.List;
import java.util.Locale;

/**
 * How far a check or a restore is.
 *
 * @param partitions how many it has looked at
 * @param lines some of its lines, from the number that was asked for
 * @param finished whether it has ended, and no line follows these
 * @param failed whether any line so far is a failure
 */
public record JobReport(String id, long partitions, List<Line> lines, boolean finished, boolean failed) {

    /** What has become of a subject. */
    public enum Outcome {
        OK,
        PLANNED,
        RESTORED,
        DONE,
        SKIPPED,
        NOTE,
        FAILED;

        /** The name in JSON and for people. */
        @JsonValue
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * One finding or step.
     *
     * @param kind of the subject, such as {@code topic}, {@code partition} or {@code group}
     * @param name empty if the kind says it all
     */
    public record Line(Outcome outcome, String kind, String name, String text) {}
}
