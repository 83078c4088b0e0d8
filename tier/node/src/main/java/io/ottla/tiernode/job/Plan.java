package io.ottla.tiernode.job;

import java.util.ArrayList;
import java.util.List;

/** The steps of a command in their order. Listing a change does not make it: an {@link Execution} does. For one thread. */
public final class Plan implements Steps {
    private final List<Step> steps = new ArrayList<>();

    /** A line, and the actions that must succeed before it is true. A line without a text is not shown. */
    public record Step(JobReport.Line line, List<Action> actions) {}

    public List<Step> steps() {
        return List.copyOf(steps);
    }

    @Override
    public void add(JobReport.Outcome outcome, String kind, String name, String text) {
        steps.add(new Step(new JobReport.Line(outcome, kind, name, text), List.of()));
    }

    /** Adds a change that brings something back. */
    public void restore(String kind, String name, String text, Action... actions) {
        steps.add(new Step(new JobReport.Line(JobReport.Outcome.RESTORED, kind, name, text), List.of(actions)));
    }

    /** Adds any other change. */
    public void change(String kind, String name, String text, Action... actions) {
        steps.add(new Step(new JobReport.Line(JobReport.Outcome.DONE, kind, name, text), List.of(actions)));
    }

    public boolean has(JobReport.Outcome outcome) {
        return steps.stream().anyMatch(step -> step.line().outcome() == outcome);
    }
}
