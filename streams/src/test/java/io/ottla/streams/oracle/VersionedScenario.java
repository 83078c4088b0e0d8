package io.ottla.streams.oracle;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Random;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.state.Stores;
import org.apache.kafka.streams.state.VersionedKeyValueStore;
import org.apache.kafka.streams.state.VersionedRecord;
import org.jspecify.annotations.Nullable;

/** Writes colliding, late and expired versions and tombstones to a versioned store, and lists all its answers. */
public final class VersionedScenario {
    private static final int HISTORY_MS = 4;
    /** Kafka's store splits the history into segments of this length. */
    private static final int[] SEGMENT_MS = {2, 3, 10, 2000};

    private VersionedScenario() {}

    public static String run(int seed, String directory) {
        var supplier = Stores.persistentVersionedKeyValueStore(
                "store", Duration.ofMillis(HISTORY_MS), Duration.ofMillis(SEGMENT_MS[seed % SEGMENT_MS.length]));
        StreamsBuilder builder = new StreamsBuilder();
        builder.table(
                "in",
                Consumed.with(Serdes.String(), Serdes.String()),
                Materialized.<String, String>as(supplier).withLoggingDisabled());
        Properties settings = new Properties();
        settings.setProperty("application.id", "app");
        settings.setProperty("state.dir", directory);
        try (var driver = new TopologyTestDriver(builder.build(), settings)) {
            return exercise(driver.getVersionedKeyValueStore("store"), new Random(seed));
        }
    }

    private static String exercise(VersionedKeyValueStore<String, String> store, Random random) {
        List<String> seen = new ArrayList<>();
        for (int i = 0; i < 1500; i++) {
            String key = "k" + (i / 30 + random.nextInt(3));
            int earliest = i / 12;
            int time = earliest + random.nextInt(HISTORY_MS + 2);
            StringBuilder line = new StringBuilder(key + "@" + time);
            switch (random.nextInt(4)) {
                case 0 -> line.append(" delete").append(describe(store.delete(key, time)));
                case 1 -> line.append(" null until ").append(store.put(key, null, time));
                default -> line.append(" put until ").append(store.put(key, "v" + i, time));
            }
            line.append(", latest").append(describe(store.get(key))).append(", history");
            for (int asOf = earliest; asOf < earliest + HISTORY_MS + 2; asOf++) {
                line.append(describe(store.get(key, asOf)));
            }
            seen.add(line.toString());
        }
        return String.join("\n", seen);
    }

    private static String describe(@Nullable VersionedRecord<String> version) {
        return version == null ? " -" : " " + version.value() + "@" + version.timestamp();
    }
}
