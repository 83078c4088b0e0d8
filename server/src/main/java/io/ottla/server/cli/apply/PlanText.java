package io.ottla.server.cli.apply;

import io.ottla.server.cli.apply.files.Export;
import io.ottla.server.cli.apply.state.Change;
import io.ottla.server.cli.apply.state.Change.Action;
import io.ottla.server.cli.apply.state.Key;
import io.ottla.server.cli.apply.state.Plan;
import io.ottla.server.cli.apply.state.Value;
import io.ottla.server.cli.output.Words;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints a plan as a diff. A line with an exclamation mark names a loss. */
final class PlanText {
    private static final String INDENT = "    ";

    private PlanText() {}

    static void print(PrintStream out, Plan plan, Map<Key, List<String>> losses) {
        StringBuilder text = new StringBuilder();
        for (Change change : plan.changes()) {
            List<String> lines = new ArrayList<>();
            lines.add(switch (change.action()) {
                        case CREATE -> "+ ";
                        case UPDATE -> "~ ";
                        case DELETE -> "- ";
                    }
                    + change.key().title());
            Stream.concat(change.fields().stream(), change.settings().stream()).forEach(edit -> {
                boolean secret = Stream.concat(edit.before().stream(), edit.after().stream())
                        .anyMatch(Value::secret);
                Function<Value, String> line = value -> INDENT + edit.name() + ": "
                        + (secret ? "(hidden)" : Export.withUnit(change.key().kind(), edit.name(), value.known()));
                edit.before().ifPresent(value -> lines.add("-" + line.apply(value)));
                edit.after().ifPresent(value -> lines.add("+" + line.apply(value)));
            });
            change.versions()
                    .forEach(schema -> lines.add("+" + INDENT + "the schema of " + schema.place()
                            + (schema.compatibility().isEmpty() ? "" : ", in the mode " + schema.compatibility())));
            losses.getOrDefault(change.key(), List.of()).forEach(loss -> lines.add("!" + INDENT + loss));
            lines.forEach(line -> text.append(Words.oneLine(line)).append(System.lineSeparator()));
        }
        out.print(text);
        out.flush();
    }

    static void printRenewals(PrintStream out, Plan plan) {
        out.print(Run.lines(plan.renewals().stream()
                .map(change -> "Not told by the cluster, so --execute sets it again: "
                        + change.key().title() + ": "
                        + String.join(", ", change.newSettings().keySet()))
                .toList()));
    }

    /** Such as {@code 2 to create, 1 to change, 0 to delete}. */
    static String counts(Plan plan) {
        Map<Action, Long> counts =
                plan.changes().stream().collect(Collectors.groupingBy(Change::action, Collectors.counting()));
        return "%d to create, %d to change, %d to delete"
                .formatted(
                        counts.getOrDefault(Action.CREATE, 0L),
                        counts.getOrDefault(Action.UPDATE, 0L),
                        counts.getOrDefault(Action.DELETE, 0L));
    }
}
