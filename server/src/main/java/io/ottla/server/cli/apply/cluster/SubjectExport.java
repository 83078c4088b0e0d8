package io.ottla.server.cli.apply.cluster;

import io.ottla.registry.state.Refused;
import io.ottla.schemas.Reference;
import io.ottla.server.cli.apply.state.Item;
import io.ottla.server.cli.apply.state.Schema;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Writes the versions of subjects so that an empty registry takes them. */
record SubjectExport(List<Item> present) {
    /** Only a version that is referred to keeps its number. One that breaks today's mode gets the mode NONE. */
    List<Item> portable(boolean whole) {
        Map<String, Item> subjects = new TreeMap<>();
        present.forEach(subject -> subjects.put(subject.name(), whole ? renumbered(subject) : subject));
        Set<Schema.Target> referred =
                subjects.values().stream().flatMap(SchemaOrder::referred).collect(Collectors.toSet());
        RegistryCopy empty = new RegistryCopy();
        subjects.values().forEach(subject -> empty.load(subject.withVersions(List.of())));
        Map<String, List<Schema>> versions = new HashMap<>();
        SchemaOrder order = new SchemaOrder(subjects, empty::latest, (subject, index, references) -> {
            Schema schema = subject.versions().get(index);
            int label = referred.contains(new Schema.Target(subject.name(), schema.version())) ? schema.version() : 0;
            OptionalInt number = accepted(empty, subject, schema, references);
            Schema written = schema.with(label, number.isPresent() || index == 0 ? "" : "NONE");
            versions.computeIfAbsent(subject.name(), _ -> new ArrayList<>()).add(written);
            return number.orElseGet(
                    () -> accepted(empty, subject, written, references).orElse(0));
        });
        subjects.values().forEach(order::visit);
        return subjects.values().stream()
                .map(subject -> subject.withVersions(versions.getOrDefault(subject.name(), List.of())))
                .toList();
    }

    /** Closes the gaps that deleted versions have left, as a new cluster would. A narrower export keeps the numbers that others refer to. */
    private Item renumbered(Item subject) {
        List<Schema> versions = new ArrayList<>();
        for (Schema schema : subject.versions()) {
            Map<String, Schema.Target> references = new LinkedHashMap<>(schema.references());
            references.replaceAll((_, target) -> {
                int index =
                        numbers(SchemaOrder.qualified(subject.name(), target)).indexOf(target.version());
                return index < 0 ? target : new Schema.Target(target.subject(), index + 1);
            });
            versions.add(new Schema(
                    schema.type(), schema.text(), references, schema.contract(), versions.size() + 1, "", ""));
        }
        return subject.withVersions(versions);
    }

    /** Empty if the schema is incompatible. Another refusal, such as for a reference beyond the scope, gives 0. */
    private static OptionalInt accepted(RegistryCopy copy, Item subject, Schema schema, List<Reference> references) {
        try {
            return OptionalInt.of(copy.register(subject.name(), schema, references));
        } catch (Refused refused) {
            return refused.refusal().status() == HttpURLConnection.HTTP_CONFLICT
                    ? OptionalInt.empty()
                    : OptionalInt.of(0);
        }
    }

    private List<Integer> numbers(String name) {
        return present.stream()
                .filter(subject -> subject.name().equals(name))
                .flatMap(subject -> subject.versions().stream())
                .map(Schema::version)
                .toList();
    }
}
