package io.ottla.server.cli.apply.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.server.cli.apply.state.Change.Action;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Plans between generated states, carried out on a model. */
class ApplyPlanProperties {
    private static final List<Kind> KINDS = List.of(Kind.TOPICS, Kind.GROUPS, Kind.CONNECTORS, Kind.SUBJECTS);

    @Test
    void anyPartOfAPlanLeavesTheRestAndNothingUnnamedIsTouched() {
        for (int seed = 0; seed < 1_000; seed++) {
            Random random = new Random(seed);
            Map<Key, Item> files = state(random);
            Map<Key, Item> before = state(random);
            Scope prune =
                    List.of(Scope.NONE, Scope.ALL, new Scope(List.of("a"))).get(random.nextInt(3));
            Map<Key, Item> cluster = new HashMap<>(before);
            List<Change> changes =
                    Plan.of(files.values(), cluster.values(), prune).changes();

            for (int done = 1; done <= changes.size(); done++) {
                carryOut(changes.get(done - 1), cluster);
                assertThat(Plan.of(files.values(), cluster.values(), prune).changes())
                        .as("seed %d", seed)
                        .isEqualTo(changes.subList(done, changes.size()));
            }

            assertThat(changes)
                    .as("seed %d", seed)
                    .isSortedAccordingTo(Comparator.comparingInt(change -> change.action() == Action.DELETE
                            ? 100 - change.key().kind().ordinal()
                            : change.key().kind().ordinal()));
            Map<Key, Item> expected = new HashMap<>(before);
            expected.keySet().removeIf(key -> prune.covers(key.name()));
            expected.putAll(files);
            expected.values().removeIf(Item::isAbsent);
            cluster.values().removeIf(Item::isAbsent);
            assertThat(cluster).as("seed %d", seed).isEqualTo(expected);
        }
    }

    private static void carryOut(Change change, Map<Key, Item> cluster) {
        Item old = cluster.remove(change.key());
        Map<String, Value> settings = new HashMap<>(old == null ? Map.of() : old.settings());
        change.settings()
                .forEach(edit ->
                        settings.compute(edit.name(), (_, _) -> edit.after().orElse(null)));
        if (change.action() != Action.DELETE) {
            cluster.put(change.key(), Item.of(change.key(), settings));
        }
    }

    private static Map<Key, Item> state(Random random) {
        Map<Key, Item> items = new HashMap<>();
        for (int count = random.nextInt(16); count > 0; count--) {
            Key key = new Key.Named(
                    KINDS.get(random.nextInt(KINDS.size())), (random.nextBoolean() ? "a" : "b") + random.nextInt(2));
            Map<String, Value> settings = new HashMap<>();
            random.ints(random.nextInt(3), 0, 3).forEach(name -> settings.put("s" + name, Value.of(random.nextInt(2))));
            items.put(key, Item.of(key, settings));
        }
        return items;
    }
}
