package io.ottla.streams.runtime.topics;

import io.ottla.streams.runtime.Instance;
import io.ottla.streams.runtime.TaskMap;
import io.ottla.streams.store.TypedStoreBuilder;
import io.ottla.streams.topology.Subtopology;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.state.StoreBuilder;

/** The internal topics that an application needs, with their settings. */
public record TopicDefinitions(Instance app) {
    private static final Map<String, String> REPARTITION =
            Map.of("cleanup.policy", "delete", "segment.bytes", "52428800", "retention.ms", "-1");

    /** Internal topics, and inputs that serve as changelogs. Their partition counts are placeholders. */
    public Map<String, NewTopic> withoutCounts() {
        Map<String, Integer> counts = new HashMap<>();
        app.plan().subtopologies().forEach(part -> part.sourceTopics().forEach(name -> counts.put(name, 1)));
        Map<String, NewTopic> all = repartitions(counts);
        app.plan().subtopologies().forEach(part -> all.putAll(changelogs(part, 1)));
        return all;
    }

    /** The topics that the application writes, given the partition counts of all source topics. */
    Map<String, NewTopic> internal(Map<String, Integer> counts) {
        Map<String, NewTopic> all = repartitions(counts);
        app.plan().subtopologies().forEach(part -> all.putAll(ownChangelogs(part, counts)));
        all.values().removeIf(topic -> topic.numPartitions() == 0);
        return all;
    }

    private Map<String, NewTopic> ownChangelogs(Subtopology part, Map<String, Integer> counts) {
        Map<String, NewTopic> own = changelogs(part, TaskMap.of(counts).taskCount(part));
        own.keySet().removeAll(part.sourceTopics());
        return own;
    }

    private Map<String, NewTopic> repartitions(Map<String, Integer> counts) {
        Map<String, NewTopic> topics = new TreeMap<>();
        for (String name : app.plan().repartitionTopics().keySet()) {
            topics.put(name, topic(name, counts.getOrDefault(name, 0), REPARTITION, Map.of()));
        }
        return topics;
    }

    private Map<String, NewTopic> changelogs(Subtopology part, int tasks) {
        long additionalMs = app.config().getLong(StreamsConfig.WINDOW_STORE_CHANGE_LOG_ADDITIONAL_RETENTION_MS_CONFIG);
        Map<String, NewTopic> topics = new TreeMap<>();
        part.changelogs().forEach((store, name) -> {
            StoreBuilder<?> builder = Objects.requireNonNull(part.stores().get(store));
            topics.put(
                    name,
                    topic(
                            name,
                            tasks,
                            TypedStoreBuilder.changelogDefaults(builder, additionalMs),
                            builder.logConfig()));
        });
        return topics;
    }

    private NewTopic topic(String name, int partitions, Map<String, String> defaults, Map<String, String> own) {
        Map<String, String> settings = new HashMap<>(defaults);
        settings.put("message.timestamp.type", "CreateTime");
        app.config()
                .originalsWithPrefix(StreamsConfig.TOPIC_PREFIX)
                .forEach((key, value) -> settings.put(key, String.valueOf(value)));
        // A general setting must not cut the changelog of a window store or a versioned store short.
        if (name.endsWith("-changelog")) {
            Stream.of("retention.ms", "min.compaction.lag.ms")
                    .filter(defaults::containsKey)
                    .forEach(key -> settings.put(key, defaults.get(key)));
        }
        settings.putAll(own);
        short replicas =
                app.config().getInt(StreamsConfig.REPLICATION_FACTOR_CONFIG).shortValue();
        return new NewTopic(name, partitions, replicas).configs(settings);
    }
}
