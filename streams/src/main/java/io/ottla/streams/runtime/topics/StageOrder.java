package io.ottla.streams.runtime.topics;

import io.ottla.streams.assignment.PartitionCounts;
import io.ottla.streams.store.TypedStoreBuilder;
import io.ottla.streams.topology.Subtopology;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.streams.state.StoreBuilder;
import org.jspecify.annotations.Nullable;

/**
 * The order in which Kafka Streams visits sub-topologies when it derives partition counts: that of a hash set. Its
 * library refuses a repartition topic with another count than its own, so a swap needs the same order here.
 */
final class StageOrder {
    /** What a versioned store's changelog keeps beyond the history of the store. */
    private static final long COMPACTION_MARGIN_MS = Duration.ofDays(1).toMillis();

    private StageOrder() {}

    private record Hashed(PartitionCounts.Stage stage, int hash) {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Hashed hashed && stage.equals(hashed.stage);
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }

    /** The stages of the sub-topologies. The topics are those against which patterns are matched. */
    static List<PartitionCounts.Stage> of(List<Subtopology> parts, Set<String> topics) {
        Set<Hashed> stages = new HashSet<>();
        for (Subtopology part : parts) {
            Set<String> sources = new HashSet<>(part.sourceTopics());
            topics.stream().filter(part::reads).forEach(sources::add);
            if (!sources.isEmpty()) {
                long both = ((long) sources.hashCode() << Integer.SIZE) | (long) changelogsHash(part);
                stages.add(
                        new Hashed(new PartitionCounts.Stage(sources, part.sinkTopics()), (int) (both % 0xFFFFFFFFL)));
            }
        }
        return stages.stream().map(Hashed::stage).toList();
    }

    /** Kafka hashes a changelog's name, its own settings, the retention of its store if that has one, and a false flag. */
    private static int changelogsHash(Subtopology part) {
        Map<String, List<Object>> changelogs = new HashMap<>();
        part.changelogs().forEach((store, topic) -> {
            StoreBuilder<?> builder = Objects.requireNonNull(part.stores().get(store));
            Map<String, String> defaults = TypedStoreBuilder.changelogDefaults(builder, 0);
            List<Object> fields = new ArrayList<>(List.of(topic, builder.logConfig()));
            Optional.ofNullable(defaults.get("retention.ms")).ifPresent(ms -> fields.add(Long.valueOf(ms)));
            Optional.ofNullable(defaults.get("min.compaction.lag.ms"))
                    .ifPresent(ms -> fields.add(Long.parseLong(ms) - COMPACTION_MARGIN_MS));
            fields.add(false);
            changelogs.putIfAbsent(topic, fields);
        });
        return changelogs.hashCode();
    }
}
