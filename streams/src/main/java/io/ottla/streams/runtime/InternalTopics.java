package io.ottla.streams.runtime;

import io.ottla.streams.assignment.PartitionCounts;
import io.ottla.streams.store.TypedStoreBuilder;
import io.ottla.streams.topology.Subtopology;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.errors.MissingSourceTopicException;
import org.apache.kafka.streams.errors.TopologyException;
import org.apache.kafka.streams.state.StoreBuilder;

/** Checks the topics of an application and creates the internal ones. Nothing is created unless all checks pass. */
record InternalTopics(Instance app) {

    /** Returns the partition counts of all source topics. */
    Map<String, Integer> prepare() {
        return prepare(Cluster.empty());
    }

    /**
     * Also waits briefly for the inputs and partitions in the consumer's metadata. The consumer rejoins only when that
     * metadata changes, so nothing would correct an assignment that lacks them.
     */
    Map<String, Integer> prepare(Cluster seen) {
        Set<String> existing = existingTopics(seen);
        Set<String> repartitions = app.plan.repartitionTopics().keySet();
        Set<String> inputs = new TreeSet<>();
        List<PartitionCounts.Stage> stages = new ArrayList<>();
        for (Subtopology part : app.plan.subtopologies()) {
            Set<String> sources = new HashSet<>(part.sourceTopics());
            existing.stream().filter(part::reads).forEach(sources::add);
            inputs.addAll(sources);
            stages.add(new PartitionCounts.Stage(sources, part.sinkTopics()));
        }
        inputs.removeAll(repartitions);
        Map<String, Integer> fixed = TopicLookup.untilFound(
                app.time,
                () -> describe(inputs),
                found -> found.entrySet().stream()
                        .allMatch(input -> input.getValue()
                                >= seen.partitionsForTopic(input.getKey()).size()));
        app.plan.repartitionTopics().forEach((topic, count) -> fixed.compute(topic, (name, none) -> count));
        Map<String, Integer> counts =
                PartitionCounts.resolve(fixed, repartitions, stages, app.plan.copartitionGroups());
        createMissing(wanted(counts, false), existing);
        return counts;
    }

    /** All topics of the cluster. Throws if a source topic that the topology names is not among them. */
    private Set<String> existingTopics(Cluster seen) {
        Set<String> named = new TreeSet<>();
        app.plan.subtopologies().forEach(part -> named.addAll(part.sourceTopics()));
        named.removeAll(app.plan.repartitionTopics().keySet());
        Set<String> expected = new HashSet<>(named);
        app.plan
                .subtopologies()
                .forEach(part -> seen.topics().stream().filter(part::reads).forEach(expected::add));
        expected.removeAll(app.plan.repartitionTopics().keySet());
        Set<String> existing = TopicLookup.untilFound(
                app.time, () -> Instance.await(app.admin.listTopics().names()), names -> names.containsAll(expected));
        named.removeAll(existing);
        if (!named.isEmpty()) {
            throw new MissingSourceTopicException(
                    "The source topics " + named + " do not exist; create them before the application starts");
        }
        return existing;
    }

    /** The settings of internal topics and of inputs that serve as changelogs. The partition counts are placeholders. */
    Map<String, NewTopic> definitions() {
        Map<String, Integer> counts = new HashMap<>();
        app.plan.subtopologies().forEach(part -> part.sourceTopics().forEach(name -> counts.put(name, 1)));
        return wanted(counts, true);
    }

    private Map<String, NewTopic> wanted(Map<String, Integer> counts, boolean withReusedInputs) {
        Map<String, NewTopic> wanted = new TreeMap<>();
        for (String name : app.plan.repartitionTopics().keySet()) {
            wanted.put(
                    name,
                    topic(
                            name,
                            counts.getOrDefault(name, 0),
                            Map.of("cleanup.policy", "delete", "segment.bytes", "52428800", "retention.ms", "-1"),
                            Map.of()));
        }
        long additionalMs = app.config.getLong(StreamsConfig.WINDOW_STORE_CHANGE_LOG_ADDITIONAL_RETENTION_MS_CONFIG);
        for (Subtopology part : app.plan.subtopologies()) {
            int tasks = new GroupMessages.Layout(counts, Map.of(), Map.of()).taskCount(part);
            part.changelogs().forEach((store, name) -> {
                StoreBuilder<?> builder = Objects.requireNonNull(part.stores().get(store));
                if (withReusedInputs || part.logs(store)) {
                    wanted.put(
                            name,
                            topic(
                                    name,
                                    tasks,
                                    TypedStoreBuilder.changelogDefaults(builder, additionalMs),
                                    builder.logConfig()));
                }
            });
        }
        wanted.values().removeIf(topic -> topic.numPartitions() == 0);
        return wanted;
    }

    private NewTopic topic(String name, int partitions, Map<String, String> defaults, Map<String, String> own) {
        Map<String, String> settings = new HashMap<>(defaults);
        settings.put("message.timestamp.type", "CreateTime");
        app.config
                .originalsWithPrefix(StreamsConfig.TOPIC_PREFIX)
                .forEach((key, value) -> settings.put(key, String.valueOf(value)));
        // A general retention must not cut a window store's changelog short.
        if (name.endsWith("-changelog") && defaults.containsKey("retention.ms")) {
            settings.put("retention.ms", defaults.get("retention.ms"));
        }
        settings.putAll(own);
        return new NewTopic(
                        name,
                        partitions,
                        app.config
                                .getInt(StreamsConfig.REPLICATION_FACTOR_CONFIG)
                                .shortValue())
                .configs(settings);
    }

    private void createMissing(Map<String, NewTopic> wanted, Set<String> existing) {
        describe(wanted.keySet().stream().filter(existing::contains).toList()).forEach((name, count) -> {
            int needed = Objects.requireNonNull(wanted.get(name)).numPartitions();
            if (count != needed) {
                throw new TopologyException("internal topic " + name + " has " + count + " partitions but needs "
                        + needed + "; reset the application or use a new application.id");
            }
        });
        List<NewTopic> missing = wanted.values().stream()
                .filter(topic -> !existing.contains(topic.name()))
                .toList();
        if (missing.isEmpty()) {
            return;
        }
        refuseAbandonedState(
                changelogs(missing.stream().map(NewTopic::name)),
                changelogs(existing.stream().filter(name -> !wanted.containsKey(name))));
        try {
            Instance.await(app.admin.createTopics(missing).all());
        } catch (TopicExistsException e) {
            // In a streams group, all threads and the coordinator race to create the topics.
            if (!app.streamsGroup) {
                throw new TimeoutException("An internal topic is still being created or deleted", e);
            }
        }
    }

    private Set<String> changelogs(Stream<String> topics) {
        return topics.filter(name -> name.startsWith(app.applicationId + "-") && name.endsWith("-changelog"))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** A new changelog beside an unused one, in an application that has run before, means that a store was renamed. */
    private void refuseAbandonedState(Set<String> fresh, Set<String> unused) {
        if (fresh.isEmpty()
                || unused.isEmpty()
                || app.mayAbandonState()
                || Instance.await(app.admin
                                .listConsumerGroupOffsets(app.applicationId)
                                .partitionsToOffsetAndMetadata())
                        .isEmpty()) {
            return;
        }
        for (var group : Instance.await(app.admin.listGroups().valid())) {
            if (group.groupId().length() > app.applicationId.length()) {
                unused.removeIf(topic -> topic.startsWith(group.groupId() + "-"));
            }
        }
        if (!unused.isEmpty()) {
            throw new TopologyException("the state in " + unused + " is no longer used while " + fresh
                    + " would start empty; give the stores their old names or set " + Instance.ALLOW_ABANDONMENT
                    + "=true");
        }
    }

    private Map<String, Integer> describe(Collection<String> topics) {
        Map<String, Integer> counts = new HashMap<>();
        if (!topics.isEmpty()) {
            Instance.await(app.admin.describeTopics(topics).allTopicNames())
                    .forEach(
                            (name, topic) -> counts.put(name, topic.partitions().size()));
        }
        return counts;
    }
}
