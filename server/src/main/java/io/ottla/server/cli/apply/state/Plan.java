package io.ottla.server.cli.apply.state;

import io.ottla.server.cli.apply.state.Change.Action;
import io.ottla.server.cli.apply.state.Change.Edit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The changes that give a cluster what the files describe, in the order of their execution.
 *
 * @param renewals they set the secrets again that the cluster has without telling them, and are no differences
 * @param uncompared how many passwords of the files could not be compared
 */
public record Plan(List<Change> changes, List<Change> renewals, long uncompared) {
    /** Compares both sides. An item that only the cluster has stays, unless {@code prune} covers it. */
    public static Plan of(Collection<Item> files, Collection<Item> cluster, Scope prune) {
        Map<Key, Item> present = new HashMap<>();
        cluster.stream().filter(item -> !item.isAbsent()).forEach(item -> present.put(item.key(), item));
        List<Change> changes = new ArrayList<>();
        List<Change> renewals = new ArrayList<>();
        long uncompared = 0;
        for (Item wanted : sorted(files, Key.ORDER)) {
            Item found = present.remove(wanted.key());
            if (found != null) {
                update(wanted, found, prune).ifPresent(changes::add);
                renewal(wanted, found).ifPresent(renewals::add);
                if (wanted.fields().containsKey(Item.PASSWORD)
                        && !found.fields().containsKey(Item.PASSWORD)) {
                    uncompared++;
                }
            } else if (!wanted.isAbsent()) {
                changes.add(new Change(
                        Action.CREATE,
                        wanted,
                        edits(Map.of(), wanted.fields()),
                        edits(Map.of(), wanted.settings()),
                        wanted.versions()));
            }
        }
        present.keySet().removeIf(key -> !prune.covers(key.scopedName()));
        for (Item extra : sorted(
                present.values(), Comparator.comparing(Key::kind).reversed().thenComparing(Key::name))) {
            changes.add(new Change(Action.DELETE, extra, List.of(), edits(extra.settings(), Map.of()), List.of()));
        }
        return new Plan(List.copyOf(changes), List.copyOf(renewals), uncompared);
    }

    /** The changes in runs of one kind. A run has only deletions, or none. The renewals come before the deletions. */
    public List<List<Change>> steps() {
        Collection<List<Change>> runs = changes.stream()
                .collect(Collectors.groupingBy(
                        change -> List.of(change.key().kind(), change.action() == Action.DELETE),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values();
        return Stream.concat(runs.stream(), renewals.stream().map(List::of))
                .sorted(Comparator.comparing(step -> step.getFirst().action() == Action.DELETE))
                .toList();
    }

    private static List<Item> sorted(Collection<Item> items, Comparator<Key> order) {
        return items.stream().sorted(Comparator.comparing(Item::key, order)).toList();
    }

    private static Optional<Change> update(Item wanted, Item found, Scope prune) {
        List<Edit> fields = edits(found.fields(), wanted.fields()).stream()
                .filter(edit -> edit.before().isPresent() && edit.after().isPresent())
                .toList();
        // Several teams' files may each have some of the cluster's settings.
        boolean removes = !wanted.name().isEmpty() || prune.covers("");
        List<Edit> settings = edits(found.settings(), wanted.settings()).stream()
                .filter(edit -> removes || edit.after().isPresent())
                .toList();
        List<Schema> versions = wanted.versions().stream()
                .filter(version -> !found.versions().contains(version))
                .toList();
        return fields.isEmpty() && settings.isEmpty() && versions.isEmpty()
                ? Optional.empty()
                : Optional.of(new Change(Action.UPDATE, wanted, fields, settings, versions));
    }

    private static List<Edit> edits(Map<String, Value> before, Map<String, Value> after) {
        Set<String> names = new TreeSet<>(before.keySet());
        names.addAll(after.keySet());
        List<Edit> edits = new ArrayList<>();
        for (String name : names) {
            Value old = before.get(name);
            Value next = after.get(name);
            if (old == null
                    || next == null
                    || (old.text() != null && !old.known().equals(next.text()))) {
                edits.add(new Edit(name, Optional.ofNullable(old), Optional.ofNullable(next)));
            }
        }
        return edits;
    }

    private static Optional<Change> renewal(Item wanted, Item found) {
        List<Edit> hidden = found.settings().entrySet().stream()
                .filter(one -> one.getValue().text() == null)
                .map(one -> new Edit(
                        one.getKey(),
                        Optional.of(one.getValue()),
                        Optional.ofNullable(wanted.settings().get(one.getKey()))))
                .filter(edit -> edit.after().isPresent())
                .toList();
        return hidden.isEmpty()
                ? Optional.empty()
                : Optional.of(new Change(Action.UPDATE, wanted, List.of(), hidden, List.of()));
    }
}
