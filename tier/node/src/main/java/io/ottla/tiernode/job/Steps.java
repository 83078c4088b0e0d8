package io.ottla.tiernode.job;

/** Takes the lines of a command. */
public interface Steps {
    /** Adds a line that changes nothing. */
    void add(JobReport.Outcome outcome, String kind, String name, String text);

    default void ok(String kind, String name, String text) {
        add(JobReport.Outcome.OK, kind, name, text);
    }

    default void note(String kind, String name, String text) {
        add(JobReport.Outcome.NOTE, kind, name, text);
    }

    default void skip(String kind, String name, String text) {
        add(JobReport.Outcome.SKIPPED, kind, name, text);
    }

    default void fail(String kind, String name, String text) {
        add(JobReport.Outcome.FAILED, kind, name, text);
    }
}
