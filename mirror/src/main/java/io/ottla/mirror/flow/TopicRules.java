package io.ottla.mirror.flow;

import io.ottla.limits.conventions.ContractSettings;
import io.ottla.limits.conventions.ScheduledTopic;
import io.ottla.mirror.flow.progress.PartitionProgress;
import io.ottla.mirror.flow.settings.FlowSettings;
import io.ottla.mirror.flow.settings.Plugins;
import io.ottla.mirror.job.ForeignSettings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.mirror.ConfigPropertyFilter;
import org.apache.kafka.connect.mirror.DefaultConfigPropertyFilter;
import org.apache.kafka.connect.mirror.DefaultGroupFilter;
import org.apache.kafka.connect.mirror.DefaultReplicationPolicy;
import org.apache.kafka.connect.mirror.DefaultTopicFilter;
import org.apache.kafka.connect.mirror.GroupFilter;
import org.apache.kafka.connect.mirror.ReplicationPolicy;
import org.apache.kafka.connect.mirror.TopicFilter;

/** Decides which topics, settings, ACLs and groups a flow copies, and under which names. */
final class TopicRules implements AutoCloseable {
    /** Kafka 4 and Ottla refuse a topic with these settings. On older targets, an old format rules out transactions. */
    private static final Set<String> REMOVED_SETTINGS =
            Set.of("message.format.version", "message.downconversion.enable", "message.timestamp.difference.max.ms");

    /** Where a topic's old segments lie is each cluster's own matter. */
    private static final Pattern TIERING = Pattern.compile("remote\\..*|local\\.retention\\..*");

    private static final String POLICY = "cleanup.policy";
    private static final Map<String, String> USUAL_RETENTION =
            Map.of("retention.ms", "604800000", "retention.bytes", "-1");

    /** What links have committed in one cluster means nothing in another. */
    private static final String LINK_OFFSETS = "_ottla_link_offsets";

    /** With this topic the target would run the source's connectors, as soon as their heartbeats are late. */
    private static final String CONNECT_PLACEMENT = "_ottla-connect-configs-placement";

    final ReplicationPolicy policy;
    final GroupFilter groups;
    private final TopicFilter topics;
    private final TopicFilter copiedBack;
    private final ConfigPropertyFilter configs;
    final FlowSettings settings;

    TopicRules(FlowSettings settings) {
        this.settings = settings;
        policy = Plugins.configured(
                settings, "replication.policy.class", ReplicationPolicy.class, DefaultReplicationPolicy.class);
        groups = Plugins.configured(settings, "group.filter.class", GroupFilter.class, DefaultGroupFilter.class);
        topics = Plugins.configured(settings, "topic.filter.class", TopicFilter.class, DefaultTopicFilter.class);
        FlowSettings back = settings.reversed();
        copiedBack = back.copies()
                ? Plugins.configured(back, "topic.filter.class", TopicFilter.class, DefaultTopicFilter.class)
                : name -> false;
        configs = Plugins.configured(
                settings,
                "config.property.filter.class",
                ConfigPropertyFilter.class,
                DefaultConfigPropertyFilter.class);
    }

    boolean copies(String topic) {
        return selects(topic) && !loops(topic);
    }

    /** Whether the topic keeps its name and the opposite flow selects it too. Its records would circle for ever. */
    boolean loops(String topic) {
        return remote(topic).equals(topic) && copiedBack.shouldReplicateTopic(topic);
    }

    boolean selects(String topic) {
        boolean heartbeats = settings.flag("heartbeats.replication.enabled", true) && policy.isHeartbeatsTopic(topic);
        return (heartbeats || topics.shouldReplicateTopic(topic))
                && !policy.isInternalTopic(topic)
                && !topic.equals(LINK_OFFSETS)
                && !topic.equals(ScheduledTopic.NAME)
                && !remote(topic).equals(CONNECT_PLACEMENT)
                && !passedTarget(topic);
    }

    private boolean passedTarget(String topic) {
        Set<String> seen = new HashSet<>();
        for (String name = topic; name != null && seen.add(name); name = policy.upstreamTopic(name)) {
            if (settings.targetAlias.equals(policy.topicSource(name))) {
                return true;
            }
        }
        return false;
    }

    String remote(String topic) {
        return policy.formatRemoteTopic(settings.sourceAlias, topic);
    }

    TopicPartition remote(TopicPartition partition) {
        return new TopicPartition(remote(partition.topic()), partition.partition());
    }

    String syncTopic() {
        return policy.offsetSyncsTopic(
                settings.syncCluster().equals(settings.source) ? settings.targetAlias : settings.sourceAlias);
    }

    String checkpointTopic() {
        return policy.checkpointsTopic(settings.sourceAlias);
    }

    String progressKey(TopicPartition partition) {
        return PartitionProgress.key(settings.sourceAlias, partition);
    }

    /** The settings that the copy of a topic gets. */
    Map<String, String> wanted(Config source) {
        Map<String, String> wanted = new HashMap<>();
        source.entries().stream()
                .filter(entry -> isCopied(entry) && entry.value() != null)
                .filter(entry -> !entry.isDefault() || configs.shouldReplicateSourceDefault(entry.name()))
                .forEach(entry -> ForeignSettings.translate(entry.name(), entry.value())
                        .ifPresent(value -> wanted.put(entry.name(), value)));
        return wanted;
    }

    /**
     * The changes that give an existing copy the source's settings.
     *
     * @param copied what was wanted for it in the last round
     */
    Collection<AlterConfigOp> changes(Config source, Config target, Map<String, String> copied) {
        Map<String, String> wanted = wanted(source);
        List<AlterConfigOp> changes = new ArrayList<>();
        for (ConfigEntry present : target.entries()) {
            String value = wanted.get(present.name());
            ConfigEntry original = source.get(present.name());
            if (value != null && !value.equals(present.value())) {
                changes.add(new AlterConfigOp(new ConfigEntry(present.name(), value), AlterConfigOp.OpType.SET));
            } else if (value == null
                    && original != null
                    && (isCopied(original) || Objects.equals(present.value(), copied.get(present.name())))
                    && !isBrokersRetention(original)
                    && present.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG) {
                changes.add(new AlterConfigOp(present, AlterConfigOp.OpType.DELETE));
            }
        }
        longerRetention(source, target).stream()
                .filter(original -> !mayBeOwn(original, target, copied))
                .forEach(original -> changes.add(new AlterConfigOp(original, AlterConfigOp.OpType.SET)));
        return changes;
    }

    /** Of a copy's settings, those by which it deletes records. */
    static Map<String, String> deleting(Map<String, String> settings) {
        Map<String, String> found = new HashMap<>(settings);
        found.keySet().removeIf(name -> !name.equals(POLICY) && !USUAL_RETENTION.containsKey(name));
        found.remove(POLICY, "delete");
        return found;
    }

    /** The retention settings in which the copy stays below the source's brokers, because an operator may have set them. */
    List<String> keptShorter(Config source, Config target, Map<String, String> copied) {
        return longerRetention(source, target).stream()
                .filter(original -> mayBeOwn(original, target, copied))
                .map(ConfigEntry::name)
                .toList();
    }

    private static boolean mayBeOwn(ConfigEntry original, Config target, Map<String, String> copied) {
        ConfigEntry present = target.get(original.name());
        return original.source() == ConfigEntry.ConfigSource.STATIC_BROKER_CONFIG
                && present.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG
                && !present.value().equals(copied.get(original.name()));
    }

    /** A retention in the file of the source's brokers is not copied. The copy's must not be shorter, or it deletes the copies. */
    private List<ConfigEntry> longerRetention(Config source, Config target) {
        return source.entries().stream()
                .filter(original -> isBrokersRetention(original)
                        && target.get(original.name()) != null
                        && !wanted(source).containsKey(original.name())
                        && configs.shouldReplicateConfigProperty(original.name())
                        && limit(original) > limit(target.get(original.name())))
                .toList();
    }

    /** Brokers describe a value from {@code log.retention.hours} or {@code log.retention.minutes} as a default. */
    private static boolean isBrokersRetention(ConfigEntry entry) {
        String usual = USUAL_RETENTION.get(entry.name());
        return usual != null
                && entry.value() != null
                && (entry.source() == ConfigEntry.ConfigSource.STATIC_BROKER_CONFIG
                        || (entry.isDefault() && !usual.equals(entry.value())));
    }

    private static long limit(ConfigEntry retention) {
        long limit = Long.parseLong(retention.value());
        return limit < 0 ? Long.MAX_VALUE : limit;
    }

    private boolean isCopied(ConfigEntry entry) {
        return !entry.isReadOnly()
                && !entry.isSensitive()
                && !REMOVED_SETTINGS.contains(entry.name())
                && !TIERING.matcher(entry.name()).matches()
                // The target's registry may have other ids and subjects, and would refuse the copies.
                && (!ContractSettings.NAMES.contains(entry.name()) || settings.flag("ottla.contracts.enabled", false))
                // Under another policy the copy would remove records that the source keeps.
                && (entry.source() != ConfigEntry.ConfigSource.STATIC_BROKER_CONFIG
                        || entry.name().equals(POLICY))
                && configs.shouldReplicateConfigProperty(entry.name());
    }

    /** The target's counterpart of an ACL. It never allows writes to a copy. */
    Optional<AclBinding> remoteAcl(AclBinding acl) {
        ResourcePattern pattern = acl.pattern();
        AccessControlEntry entry = acl.entry();
        boolean allows = entry.permissionType() == AclPermissionType.ALLOW;
        if (pattern.resourceType() != ResourceType.TOPIC
                || pattern.patternType() != PatternType.LITERAL
                || !copies(pattern.name())
                || (allows && entry.operation() == AclOperation.WRITE)) {
            return Optional.empty();
        }
        AclOperation operation =
                allows && entry.operation() == AclOperation.ALL ? AclOperation.READ : entry.operation();
        return Optional.of(new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, remote(pattern.name()), PatternType.LITERAL),
                new AccessControlEntry(entry.principal(), entry.host(), operation, entry.permissionType())));
    }

    @Override
    public void close() {
        List.<AutoCloseable>of(groups, topics, copiedBack, configs)
                .forEach(filter -> Utils.closeQuietly(filter, "a filter"));
    }
}
