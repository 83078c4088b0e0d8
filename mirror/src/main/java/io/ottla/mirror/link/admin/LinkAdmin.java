package io.ottla.mirror.link.admin;

import static io.ottla.clients.KafkaResults.result;
import static java.util.Objects.requireNonNull;

import io.ottla.parts.MirrorState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/**
 * Blocking admin requests to either cluster of a link. Ottla's brokers offer links and mirrors as the config resources
 * {@code /links/NAME} and {@code /mirrors/TOPIC}.
 */
public record LinkAdmin(Admin admin) {
    private static final String FORMAT_FEATURE = "ottla.version";
    private static final int TOPICS_PER_CALL = 200;
    private static final Duration POLL = Duration.ofMillis(20);
    private static final Duration STATE_TIMEOUT = Duration.ofSeconds(30);

    /** The source's cluster id for each link. */
    public Map<String, String> links() {
        return visible(read("/links"));
    }

    public Link link(String name) {
        Config config = read("/links/" + name);
        return new Link(
                name,
                visible(config),
                config.entries().stream()
                        .filter(ConfigEntry::isSensitive)
                        .map(ConfigEntry::name)
                        .collect(Collectors.toSet()));
    }

    public void changeLink(
            String name, LinkAction action, Map<String, String> set, Collection<String> unset, boolean dryRun) {
        List<AlterConfigOp> changes = operations(action, set);
        unset.forEach(key -> changes.add(new AlterConfigOp(new ConfigEntry(key, ""), AlterConfigOp.OpType.DELETE)));
        var _ = alter("/links/", Map.of(name, changes), dryRun).all();
    }

    /** The names of a link's topics, including those that failed over. */
    public List<String> topicsOf(String link) {
        return visible(read("/mirrors")).entrySet().stream()
                .filter(entry -> entry.getValue().endsWith(" " + link))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Those of the topics that are mirrored or frozen, by name. */
    public Map<String, MirrorTopic> mirrors(Collection<String> topics) {
        Answers<String, Config> found = describe("/mirrors/", topics);
        found.failures().values().removeIf(UnknownTopicOrPartitionException.class::isInstance);
        Map<String, MirrorTopic> mirrors = new TreeMap<>();
        found.all().forEach((topic, config) -> mirrors.put(topic, new MirrorTopic(topic, visible(config))));
        return mirrors;
    }

    /** Applies an action with arguments for each topic, and returns the refusals. */
    public Map<String, KafkaException> changeMirrors(
            MirrorAction action, Map<String, Map<String, String>> arguments, boolean dryRun) {
        Map<String, List<AlterConfigOp>> changes = new HashMap<>();
        arguments.forEach((topic, values) -> changes.put(topic, operations(action, values)));
        return alter("/mirrors/", changes, dryRun).failures();
    }

    /** Applies an action to one topic, and throws its refusal. */
    public void changeMirror(MirrorAction action, String topic, Map<String, String> arguments, boolean dryRun) {
        var _ = alter("/mirrors/", Map.of(topic, operations(action, arguments)), dryRun)
                .all();
    }

    /** Applies an action without arguments, and returns the refusals. */
    public Map<String, KafkaException> act(MirrorAction action, Collection<String> topics, boolean dryRun) {
        Map<String, Map<String, String>> arguments = new HashMap<>();
        topics.forEach(topic -> arguments.put(topic, Map.of()));
        return changeMirrors(action, arguments, dryRun);
    }

    /** Waits at most 30 s, and returns the topics that have reached the state. */
    public Map<String, MirrorTopic> awaitState(Collection<String> topics, MirrorState state) {
        long deadline = System.nanoTime() + STATE_TIMEOUT.toNanos();
        while (true) {
            Map<String, MirrorTopic> reached = mirrors(topics);
            reached.values().removeIf(topic -> !topic.is(state));
            if (reached.size() == topics.size() || System.nanoTime() - deadline > 0) {
                return reached;
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
    }

    /** The topics that this cluster now mirrors from another; none if it is not Ottla or does not tell. */
    public Set<String> mirroredFrom(String clusterId) {
        if (!isOttla()) {
            return Set.of();
        }

        try {
            return links().entrySet().stream()
                    .filter(link -> link.getValue().equals(clusterId))
                    .flatMap(link -> mirrors(topicsOf(link.getKey())).values().stream())
                    .filter(MirrorTopic::isLinked)
                    .map(MirrorTopic::name)
                    .collect(Collectors.toSet());
        } catch (KafkaException e) {
            if (isUnsupported(e)) {
                return Set.of();
            }
            throw e;
        }
    }

    /** Those of the topics that this cluster has copied from the other one, now or earlier; none if it is not Ottla or does not tell. */
    public Map<String, MirrorTopic> copiesOf(LinkAdmin other, Collection<String> topics) {
        if (topics.isEmpty() || !isOttla()) {
            return Map.of();
        }

        try {
            Map<String, MirrorTopic> copies = mirrors(topics);
            copies.values().removeIf(copy -> !copy.values().containsKey(MirrorTopic.SOURCE_TOPIC_ID));
            Map<String, TopicDescription> originals =
                    other.topics(copies.keySet()).values();
            copies.values()
                    .removeIf(
                            copy -> !originals.containsKey(copy.name()) || !copy.isCopyOf(originals.get(copy.name())));
            return copies;
        } catch (KafkaException e) {
            if (isUnsupported(e)) {
                return Map.of();
            }
            throw e;
        }
    }

    /** Apache Kafka logs each request about links as an error, or as a denied access. */
    public boolean isOttla() {
        return result(admin.describeFeatures().featureMetadata())
                .supportedFeatures()
                .containsKey(FORMAT_FEATURE);
    }

    /** Whether a source has refused a request about mirrors for good, as Apache Kafka does. */
    public static boolean isUnsupported(KafkaException refusal) {
        return refusal instanceof InvalidTopicException
                || refusal instanceof UnknownTopicOrPartitionException
                || refusal instanceof InvalidRequestException
                || refusal.getClass().equals(InvalidConfigurationException.class)
                || refusal instanceof PolicyViolationException
                || refusal instanceof AuthorizationException
                || refusal instanceof UnsupportedVersionException;
    }

    /** Whether a broker's settings name a store for tiered topics. A caller who may not read them sees none. */
    public boolean hasStore() {
        Map<String, String> broker = brokerSettings();
        return Boolean.parseBoolean(broker.get("remote.log.storage.system.enable"))
                && !broker.getOrDefault("ottla.tier.url", "").isBlank();
    }

    /** The settings of some broker; none if the caller may not read them. */
    public Map<String, String> brokerSettings() {
        String id = result(admin.describeCluster().nodes()).iterator().next().idString();
        return Answers.of(admin.describeConfigs(List.of(new ConfigResource(ConfigResource.Type.BROKER, id)))
                        .values())
                .values()
                .values()
                .stream()
                .map(LinkAdmin::visible)
                .findAny()
                .orElse(Map.of());
    }

    public String clusterId() {
        return result(admin.describeCluster().clusterId());
    }

    /** Without that right, a cluster lists only the groups that the user may describe. Kafka before 2.3 does not tell. */
    public boolean deniesDescribeOnCluster() {
        try {
            Set<AclOperation> allowed =
                    result(admin.describeCluster(new DescribeClusterOptions().includeAuthorizedOperations(true))
                            .authorizedOperations());
            return allowed != null && !allowed.contains(AclOperation.DESCRIBE);
        } catch (UnsupportedVersionException e) {
            return false;
        }
    }

    public Set<String> topicNames() {
        return result(
                admin.listTopics(new ListTopicsOptions().listInternal(true)).names());
    }

    /** The selected topics that exist and that the caller may not describe. Only DESCRIBE on the cluster shows them, in the brokers' folders. */
    public Set<String> hiddenTopics(Predicate<String> selected) {
        List<Integer> brokers =
                result(admin.describeCluster().nodes()).stream().map(Node::id).toList();
        Set<String> stored = Answers.of(admin.describeLogDirs(brokers).descriptions()).values().values().stream()
                .flatMap(folders -> folders.values().stream())
                .flatMap(folder -> folder.replicaInfos().keySet().stream())
                .map(TopicPartition::topic)
                .filter(selected)
                .collect(Collectors.toSet());
        stored.removeAll(topicNames());
        Map<String, KafkaException> refusals = topics(stored).failures();
        refusals.values().removeIf(refusal -> !(refusal instanceof AuthorizationException));
        return refusals.keySet();
    }

    public Answers<String, TopicDescription> topics(Collection<String> names) {
        return Answers.of(admin.describeTopics(names).topicNameValues());
    }

    /** High watermarks, or last stable offsets. */
    public Answers<TopicPartition, Long> ends(Collection<TopicPartition> partitions, IsolationLevel isolation) {
        return offsets(partitions, OffsetSpec.latest(), isolation);
    }

    /** Log start offsets. */
    public Answers<TopicPartition, Long> starts(Collection<TopicPartition> partitions) {
        return offsets(partitions, OffsetSpec.earliest(), IsolationLevel.READ_UNCOMMITTED);
    }

    /** The offsets of the first committed records at or after a time, or else the last stable offsets. */
    public Answers<TopicPartition, Long> offsetsAt(Collection<TopicPartition> partitions, long timeMs) {
        // The ends come first, so that a record that arrives between the two requests is not passed.
        Answers<TopicPartition, Long> found = ends(partitions, IsolationLevel.READ_COMMITTED);
        Answers<TopicPartition, Long> byTime =
                offsets(partitions, OffsetSpec.forTimestamp(timeMs), IsolationLevel.READ_COMMITTED);
        found.failures().putAll(byTime.failures());
        found.values().keySet().retainAll(byTime.values().keySet());
        byTime.values()
                .forEach((partition, offset) -> found.values()
                        .computeIfPresent(partition, (same, end) -> offset < 0 ? end : Math.min(end, offset)));
        return found;
    }

    private Answers<TopicPartition, Long> offsets(
            Collection<TopicPartition> partitions, OffsetSpec spec, IsolationLevel isolation) {
        Map<TopicPartition, OffsetSpec> request = new HashMap<>();
        partitions.forEach(partition -> request.put(partition, spec));
        var listed = admin.listOffsets(request, new ListOffsetsOptions(isolation));
        Map<TopicPartition, KafkaFuture<Long>> ends = new HashMap<>();
        partitions.forEach(partition ->
                ends.put(partition, listed.partitionResult(partition).thenApply(info -> info.offset())));
        return Answers.of(ends);
    }

    /** The high watermarks of all partitions of the topics that exist. One without a leader is not waited for: its end is -1. */
    public Map<TopicPartition, Long> allEnds(Collection<String> topics) {
        return allEnds(topics(topics), IsolationLevel.READ_UNCOMMITTED);
    }

    /** Like {@link #allEnds(Collection)}, but each partition ends at its first open transaction. */
    public Map<TopicPartition, Long> allStableEnds(Collection<String> topics) {
        return allEnds(topics(topics), IsolationLevel.READ_COMMITTED);
    }

    /** The ends of the originals of these mirrors. A topic that was recreated is no original, and is given to the listener. */
    public Map<TopicPartition, Long> endsOfOriginals(Collection<MirrorTopic> mirrors, Consumer<MirrorTopic> recreated) {
        Answers<String, TopicDescription> described = topics(MirrorTopic.namesOf(mirrors));
        for (MirrorTopic mirror : mirrors) {
            TopicDescription found = described.values().get(mirror.name());
            if (found != null && !mirror.isCopyOf(found)) {
                described.values().remove(mirror.name());
                recreated.accept(mirror);
            }
        }
        return allEnds(described, IsolationLevel.READ_UNCOMMITTED);
    }

    private Map<TopicPartition, Long> allEnds(Answers<String, TopicDescription> described, IsolationLevel isolation) {
        Map<TopicPartition, Long> ends = new HashMap<>();
        described.failures().values().removeIf(UnknownTopicOrPartitionException.class::isInstance);
        described.failures().keySet().forEach(topic -> ends.put(new TopicPartition(topic, 0), -1L));
        List<TopicPartition> led = new ArrayList<>();
        described.values().forEach((topic, description) -> {
            for (TopicPartitionInfo info : description.partitions()) {
                TopicPartition partition = new TopicPartition(topic, info.partition());
                ends.put(partition, -1L);
                if (info.leader() != null && !info.leader().isEmpty()) {
                    led.add(partition);
                }
            }
        });
        ends.putAll(ends(led, isolation).values());
        return ends;
    }

    /** With an empty prefix, the settings of topics. */
    public Answers<String, Config> describe(String prefix, Collection<String> names) {
        Map<String, KafkaFuture<Config>> futures = new HashMap<>();
        for (List<String> batch : batches(names, TOPICS_PER_CALL)) {
            admin.describeConfigs(
                            batch.stream().map(name -> resource(prefix + name)).toList())
                    .values()
                    .forEach((resource, future) -> futures.put(resource.name().substring(prefix.length()), future));
        }
        return Answers.of(futures);
    }

    public Answers<String, Void> alter(String prefix, Map<String, List<AlterConfigOp>> changes, boolean dryRun) {
        Map<String, KafkaFuture<Void>> futures = new HashMap<>();
        for (List<String> batch : batches(changes.keySet(), TOPICS_PER_CALL)) {
            Map<ConfigResource, Collection<AlterConfigOp>> request = new HashMap<>();
            batch.forEach(name -> request.put(resource(prefix + name), requireNonNull(changes.get(name))));
            admin.incrementalAlterConfigs(request, new AlterConfigsOptions().validateOnly(dryRun))
                    .values()
                    .forEach((resource, future) -> futures.put(resource.name().substring(prefix.length()), future));
        }
        return Answers.of(futures);
    }

    static List<List<String>> batches(Collection<String> names, int size) {
        List<String> all = List.copyOf(names);
        return IntStream.iterate(0, from -> from < all.size(), from -> from + size)
                .mapToObj(from -> all.subList(from, Math.min(all.size(), from + size)))
                .toList();
    }

    public Config read(String name) {
        return requireNonNull(describe("", List.of(name)).all().get(name));
    }

    public static Map<String, String> visible(Config config) {
        Map<String, String> values = new TreeMap<>();
        config.entries().stream()
                .filter(entry -> entry.value() != null)
                .forEach(entry -> values.put(entry.name(), entry.value()));
        return values;
    }

    private static List<AlterConfigOp> operations(Enum<?> action, Map<String, String> values) {
        List<AlterConfigOp> changes = new ArrayList<>();
        changes.add(new AlterConfigOp(
                new ConfigEntry("action", action.name().toLowerCase(Locale.ROOT)), AlterConfigOp.OpType.SET));
        values.forEach((name, value) ->
                changes.add(new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET)));
        return changes;
    }

    private static ConfigResource resource(String name) {
        return new ConfigResource(ConfigResource.Type.TOPIC, name);
    }
}
