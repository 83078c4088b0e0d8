package io.ottla.server.cli.apply.cluster;

import io.ottla.registry.state.SubjectName;
import io.ottla.schemas.Reference;
import io.ottla.server.cli.apply.state.Item;
import io.ottla.server.cli.apply.state.Schema;
import io.ottla.server.cli.command.CommandFailure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/** Visits the versions of subjects once each, after the earlier ones of their subject and after those that they refer to. */
final class SchemaOrder {
    /** Registers a version whose references have the registry's numbers, and returns its number. */
    interface Visitor {
        int visit(Item subject, int index, List<Reference> references);
    }

    private final Map<String, Item> subjects;
    private final ToIntFunction<String> latest;
    private final Visitor visitor;
    private final Map<String, List<Integer>> numbers = new HashMap<>();
    private final Set<String> open = new HashSet<>();

    /** {@code latest} gives the last version of a subject of which the files have none. */
    SchemaOrder(Map<String, Item> subjects, ToIntFunction<String> latest, Visitor visitor) {
        this.subjects = subjects;
        this.latest = latest;
        this.visitor = visitor;
    }

    void visit(Item subject) {
        if (!subject.versions().isEmpty()) {
            var _ = number(subject, subject.versions().size() - 1);
        }
    }

    private int number(Item subject, int index) {
        List<Integer> done = numbers.computeIfAbsent(subject.name(), _ -> new ArrayList<>());
        while (done.size() <= index) {
            if (!open.add(subject.name())) {
                throw new CommandFailure("the references of " + subject.name() + " form a circle");
            }
            try {
                List<Reference> references = new ArrayList<>();
                subject.versions()
                        .get(done.size())
                        .references()
                        .forEach((name, target) ->
                                references.add(new Reference(name, target.subject(), number(subject, target))));
                done.add(visitor.visit(subject, done.size(), references));
            } finally {
                open.remove(subject.name());
            }
        }
        return done.get(index);
    }

    private int number(Item from, Schema.Target target) {
        String name = qualified(from.name(), target);
        Item subject = subjects.get(name);
        for (int index = subject == null ? -1 : subject.versions().size() - 1; subject != null && index >= 0; index--) {
            if (target.version() == 0 || subject.versions().get(index).version() == target.version()) {
                return number(subject, index);
            }
        }
        if (subject != null && !open.contains(name)) {
            visit(subject);
        }
        return target.version() == 0 ? latest.applyAsInt(name) : target.version();
    }

    /** A reference without a context stays in that of its schema. */
    static String qualified(String from, Schema.Target target) {
        return SubjectName.within(SubjectName.of(from).context(), target.subject())
                .qualified();
    }

    /** What the versions of a subject refer to, by qualified names. */
    static Stream<Schema.Target> referred(Item from) {
        return from.versions().stream()
                .flatMap(schema -> schema.references().values().stream())
                .map(one -> new Schema.Target(qualified(from.name(), one), one.version()));
    }
}
