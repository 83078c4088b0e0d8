package io.ottla.server.cli.apply.cluster;

import io.ottla.admin.Visibility;
import io.ottla.registry.state.Refused;
import io.ottla.registry.state.SubjectName;
import io.ottla.schemas.Reference;
import io.ottla.server.cli.apply.state.Change;
import io.ottla.server.cli.apply.state.Item;
import io.ottla.server.cli.apply.state.Key;
import io.ottla.server.cli.apply.state.Kind;
import io.ottla.server.cli.apply.state.Plan;
import io.ottla.server.cli.apply.state.Schema;
import io.ottla.server.cli.apply.state.Scope;
import io.ottla.server.cli.apply.state.Value;
import io.ottla.server.cli.command.Present;
import io.ottla.server.cli.schema.Findings;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.resource.ResourceType;

/** Subjects, and the registry's settings. Reading tries the files on a {@link RegistryCopy}, which tells what is registered already. */
final class SubjectSection implements Section {
    private static final String DEFAULT_MODE = "BACKWARD";

    private final Target target;
    private final Subjects registry;
    private final Remarks remarks;
    private final Map<String, Item> present = new TreeMap<>();
    private final IdentityHashMap<Schema, Integer> registered = new IdentityHashMap<>();
    private final RegistryCopy copy = new RegistryCopy();
    private Map<String, Item> wanted = Map.of();

    SubjectSection(Target target, Remarks remarks) {
        this.target = target;
        this.registry = new Subjects(target);
        this.remarks = remarks;
    }

    @Override
    public List<Item> read(Map<String, Item> files, Scope scope) {
        if (files.isEmpty() && registry.isUnused()) {
            return List.of();
        }
        wanted = files;
        Set<String> names = load(scope);
        if (!wanted.isEmpty()) {
            loadInherited();
        }
        present.values().forEach(copy::load);
        List<Item> found = new ArrayList<>();
        names.stream()
                .filter(name -> !wanted.containsKey(name))
                .map(present::get)
                .filter(Objects::nonNull)
                .forEach(found::add);
        Map<String, Item> configured = new HashMap<>();
        List<Item> readable = wanted.values().stream()
                .filter(subject -> present.containsKey(subject.name()))
                .toList();
        readable.forEach(subject -> trying(subject, () -> configured.put(subject.name(), configure(subject))));
        SchemaOrder order = new SchemaOrder(wanted, copy::latest, this::rehearse);
        for (Item subject : readable) {
            trying(subject, () -> order.visit(subject));
            found.add(configured
                    .getOrDefault(subject.name(), Present.in(present, subject.name()))
                    .withVersions(Stream.concat(
                                    Present.in(present, subject.name()).versions().stream(),
                                    subject.versions().stream().filter(registered::containsKey))
                            .toList()));
        }
        return found.stream().map(this::withoutDefault).toList();
    }

    /** Fetches the wanted subjects, those in the scope, and the versions that any of them refers to. Returns the former two. */
    private Set<String> load(Scope scope) {
        Set<String> names = new TreeSet<>(wanted.keySet());
        if (!scope.isEmpty()) {
            registry.names().stream()
                    .filter(scope::covers)
                    .filter(name -> !TopicSection.isOfStreams(name.replaceFirst("-(key|value)$", "")))
                    .forEach(names::add);
            if (!scope.prefixes().stream().allMatch(this::seesAllUnder)) {
                remarks.unseen().add("subjects: ACLs may hide some from you");
            }
        }
        if (scope.covers("")) {
            names.add("");
        }
        Section.concurrently(names, this::fetch)
                .forEach(one -> one.ifPresent(subject -> present.put(subject.name(), subject)));
        Deque<Item> open = new ArrayDeque<>(present.values());
        open.addAll(wanted.values());
        for (Item from = open.poll(); from != null; from = open.poll()) {
            for (String name :
                    SchemaOrder.referred(from).map(Schema.Target::subject).toList()) {
                if (!present.containsKey(name) && !names.contains(name) && !wanted.isEmpty()) {
                    Item subject = item(name, Map.of()).withVersions(registry.schemas(name));
                    present.put(name, subject);
                    open.add(subject);
                }
            }
        }
        return names;
    }

    private boolean seesAllUnder(String prefix) {
        return Visibility.probes(target.admin(), ResourceType.TOPIC, Key.Acl.SUBJECT + prefix).stream()
                .allMatch(name -> registry.isVisible(name.substring(Key.Acl.SUBJECT.length())));
    }

    private Optional<Item> fetch(String name) {
        Optional<Item> subject = Target.unlessDenied(() -> item(name, registry.settings(name, false))
                .withVersions(name.isEmpty() ? List.of() : registry.schemas(name)));
        String denied = "access denied; it needs DESCRIBE, DESCRIBE_CONFIGS and READ";
        if (subject.isEmpty() && wanted.containsKey(name)) {
            remarks.refuse(Present.in(wanted, name), denied);
        } else if (subject.isEmpty()) {
            remarks.unseen().add(item(name, Map.of()).key().title() + ": " + denied);
        }
        return subject;
    }

    private static Item item(String name, Map<String, Value> settings) {
        return Item.of(new Key.Named(Kind.SUBJECTS, name), settings);
    }

    private void loadInherited() {
        for (String name : wanted.keySet()) {
            String context = SubjectName.of(name).ofContext().qualified();
            if (present.containsKey(name) && !name.isEmpty()) {
                copy.loadMode(name, registry.mode(name));
                if (!present.containsKey(context)) {
                    inherited(context, Present.in(present, name))
                            .ifPresent(settings -> present.put(context, item(context, settings)));
                }
            }
        }
    }

    /** The settings of a context need a right on the cluster. A team gets them through a subject that has none of its own. */
    private Optional<Map<String, Value>> inherited(String context, Item subject) {
        return Target.unlessDenied(() -> registry.settings(context, true))
                .or(() -> subject.settings().isEmpty()
                        ? Optional.of(registry.settings(subject.name(), true))
                        : Optional.empty());
    }

    /** Gives the copy the wanted settings, and returns the subject with its present ones. */
    private Item configure(Item subject) {
        Map<String, Value> settings =
                new HashMap<>(Present.in(present, subject.name()).settings());
        RegistryCopy.stored(subject.texts())
                .forEach((name, stored) -> settings.computeIfPresent(
                        name,
                        (_, value) ->
                                stored.equals(value.text()) ? subject.settings().getOrDefault(name, value) : value));
        Item found = item(subject.name(), settings);
        Plan.of(List.of(subject.withVersions(List.of())), List.of(found), Scope.NONE)
                .changes()
                .forEach(change -> copy.configure(subject.name(), change.newSettings()));
        return found;
    }

    /** The registry shows its default mode as if it had been set. */
    private Item withoutDefault(Item found) {
        Map<String, String> typed =
                Optional.ofNullable(wanted.get(found.name())).map(Item::texts).orElse(Map.of());
        Map<String, Value> settings = new HashMap<>(found.settings());
        if (found.name().isEmpty() && !typed.containsKey(Item.COMPATIBILITY)) {
            settings.remove(Item.COMPATIBILITY, Value.of(DEFAULT_MODE));
        }
        return item(found.name(), settings).withVersions(found.versions());
    }

    private int rehearse(Item subject, int index, List<Reference> references) {
        Schema schema = subject.versions().get(index);
        int last = lastPresent(subject.name());
        int number;
        try {
            number = copy.register(subject.name(), schema, references);
        } catch (Refused refused) {
            remarks.refuse(new Item(subject.key(), Map.of(), Map.of(), List.of(), schema.place()), reason(refused));
            return copy.latest(subject.name());
        }
        if (number <= last) {
            registered.put(schema, number);
            if (!subject.versions().subList(0, index).stream().allMatch(registered::containsKey)) {
                remarks.refuse(
                        subject,
                        "an earlier one of its versions is not registered, and would become the latest; remove it");
            } else if (index == subject.versions().size() - 1 && number < last) {
                remarks.lasting()
                        .add(subject.key().title() + ": the files end with version " + number
                                + ", and the registry with " + last);
            }
        }
        return number;
    }

    private int lastPresent(String subject) {
        return Optional.ofNullable(present.get(subject)).stream()
                .flatMap(item -> item.versions().stream())
                .mapToInt(Schema::version)
                .max()
                .orElse(0);
    }

    private void trying(Item subject, Runnable change) {
        try {
            remarks.attempt(subject, change);
        } catch (Refused refused) {
            remarks.refuse(subject, reason(refused));
        }
    }

    private static String reason(Refused refused) {
        return Findings.explainRefusal(
                refused.refusal().message() + " (" + refused.refusal().code() + ")");
    }

    @Override
    public List<Item> export(Scope scope) {
        return new SubjectExport(read(Map.of(), scope)).portable(scope.covers(""));
    }

    @Override
    public void change(List<Change> changes, boolean dryRun) {
        if (changes.getFirst().action() == Change.Action.DELETE) {
            delete(changes, dryRun);
        } else if (!dryRun) {
            for (Change change : changes) {
                if (!change.settings().isEmpty()) {
                    boolean clear = change.newSettings().containsValue(Optional.empty());
                    remarks.attempt(
                            change.item(),
                            () -> registry.configure(
                                    change.key().name(), change.item().texts(), clear));
                }
            }
            SchemaOrder order = new SchemaOrder(wanted, this::lastPresent, (subject, index, references) -> {
                Schema schema = subject.versions().get(index);
                Integer number = registered.get(schema);
                return number != null ? number : registry.register(subject, schema, references);
            });
            changes.forEach(change -> remarks.attempt(change.item(), () -> order.visit(change.item())));
        }
    }

    /** The copy knows what the files will refer to, and only the registry knows the subjects beyond the scope. */
    private void checkDeletion(Item subject, Set<String> going) {
        copy.delete(subject.name());
        registry.referrers(subject).stream()
                .filter(name -> !going.contains(name))
                .forEach(name -> remarks.refuse(subject, name + " refers to it, and is not pruned"));
    }

    /** A subject goes after those that refer to it. */
    private void delete(List<Change> changes, boolean dryRun) {
        Set<String> going = changes.stream().map(change -> change.key().name()).collect(Collectors.toSet());
        List<Change> rest = new ArrayList<>(changes);
        while (!rest.isEmpty()) {
            Set<String> needed = rest.stream()
                    .flatMap(change -> SchemaOrder.referred(change.item())
                            .map(Schema.Target::subject)
                            .filter(name -> !name.equals(change.key().name())))
                    .collect(Collectors.toSet());
            List<Change> free = rest.stream()
                    .filter(change -> !needed.contains(change.key().name()))
                    .toList();
            List<Change> next = free.isEmpty() ? List.copyOf(rest) : free;
            for (Change change : next) {
                if (!change.item().versions().isEmpty()) {
                    remarks.lose(
                            change,
                            List.of("Producers that look its schemas up will fail. Records can still be decoded."));
                }
                trying(
                        change.item(),
                        dryRun ? () -> checkDeletion(change.item(), going) : () -> registry.delete(change.item()));
            }
            rest.removeIf(
                    change -> free.isEmpty() || !needed.contains(change.key().name()));
        }
    }
}
