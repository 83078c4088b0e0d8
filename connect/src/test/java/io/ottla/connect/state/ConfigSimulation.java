package io.ottla.connect.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Random changes to a connector, read by one node as they happen and by another after compaction. */
class ConfigSimulation {
    private static final String NAME = "a-1";

    @Test
    void compactionKeepsSettingsTargetTasksAndFencing() {
        for (int seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            ConfigState live = new ConfigState();
            List<Entry> log = new ArrayList<>();
            Map<String, Integer> latest = new HashMap<>();
            for (int step = 0; step < 30; step++) {
                for (Entry entry : live.connector(NAME)
                        .map(now -> change(now, random))
                        .orElseGet(() -> ConfigRecords.create(NAME, Map.of(), Target.STARTED))) {
                    live.apply(log.size(), entry);
                    latest.put(entry.key(), log.size());
                    log.add(entry);
                }
            }
            ConfigState late = new ConfigState();
            latest.values().stream()
                    .sorted()
                    .filter(at -> log.get(at).value() != null)
                    .forEach(at -> late.apply(at, log.get(at)));
            assertThat(summary(late)).as("seed %d", seed).isEqualTo(summary(live));

            late.connector(NAME)
                    .map(ConfigRecords::delete)
                    .orElse(List.of())
                    .forEach(entry -> latest.remove(entry.key()));
            assertThat(latest.values().stream()
                            .map(log::get)
                            .filter(entry -> entry.value() != null)
                            .map(Entry::key))
                    .as("the records of a deleted connector, seed %d", seed)
                    .isSubsetOf(ConfigRecords.FENCING + NAME);
        }
    }

    private static List<Entry> change(StoredConnector now, Random random) {
        Map<String, String> config = Map.of("k", "v" + random.nextInt(3));
        return switch (random.nextInt(6)) {
            case 0 -> ConfigRecords.delete(now);
            case 1 -> ConfigRecords.update(NAME, config);
            case 2 -> ConfigRecords.target(NAME, Target.values()[random.nextInt(3)]);
            case 3 -> ConfigRecords.fenced(now, now.tasks().version());
            default -> ConfigRecords.tasks(now, now.version(), Collections.nCopies(random.nextInt(4), config), "");
        };
    }

    private static Optional<List<Object>> summary(ConfigState state) {
        return state.connector(NAME)
                .map(now -> List.of(
                        now.config(),
                        now.target(),
                        now.tasks().configs(),
                        now.taskUnits().isEmpty() || now.isFenced()));
    }
}
