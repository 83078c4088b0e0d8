package io.ottla.actors.config;

import io.ottla.actors.config.catalogue.Catalogue;
import io.ottla.actors.config.catalogue.Setting;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.ReplicaDefaults;
import io.ottla.storage.config.CleanupPolicy;
import io.ottla.storage.config.LogConfig;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.record.TimestampType;

/** The settings of a topic: its overrides, with the broker's settings as defaults. */
public final class TopicSettings {
    private static final String MIN_IN_SYNC = "min.insync.replicas";

    private TopicSettings() {}

    /**
     * What is wrong with the values a topic is to have.
     *
     * @return Kafka's sentence, to be answered with INVALID_CONFIG; empty if nothing is wrong
     */
    public static Optional<String> findFault(Map<String, String> overrides) {
        Optional<String> unknown = overrides.keySet().stream()
                .filter(name -> Catalogue.TOPIC.find(name).isEmpty())
                .sorted()
                .findFirst();
        if (unknown.isPresent()) {
            return Optional.of("Unknown topic config name: " + unknown.get());
        }
        return OverrideCheck.findFault(Catalogue.TOPIC, overrides)
                .or(() -> contradiction(
                        new SettingValues(Catalogue.TOPIC, OverrideCheck.readable(Catalogue.TOPIC, overrides))));
    }

    private static Optional<String> contradiction(SettingValues values) {
        long minLag = values.getLong("min.compaction.lag.ms");
        long maxLag = values.getLong("max.compaction.lag.ms");
        return minLag <= maxLag
                ? Optional.empty()
                : Optional.of("conflict topic config setting min.compaction.lag.ms (" + minLag
                        + ") > max.compaction.lag.ms (" + maxLag + ")");
    }

    /** The settings of a topic's logs. An override that this version cannot read counts as absent. */
    public static LogConfig toLogConfig(Map<String, String> overrides, BrokerSettings broker) {
        SettingValues values = values(overrides, broker);
        return LogConfig.builder()
                .segmentBytes(segmentBytes(values))
                .segmentMs(values.getLong("segment.ms"))
                .segmentJitterMs(values.getLong("segment.jitter.ms"))
                .indexIntervalBytes(values.getInt("index.interval.bytes"))
                .segmentIndexBytes(values.getInt("segment.index.bytes"))
                .maxMessageBytes(values.getInt("max.message.bytes"))
                .retentionMs(Math.max(-1, values.getLong("retention.ms")))
                .retentionBytes(values.getLong("retention.bytes"))
                .retainsByArrival(values.getString("ottla.retention.by").equals("arrival"))
                .cleanupPolicy(cleanupPolicy(values))
                .compressionType(values.getString("compression.type"))
                .gzipLevel(values.getInt("compression.gzip.level"))
                .lz4Level(values.getInt("compression.lz4.level"))
                .zstdLevel(values.getInt("compression.zstd.level"))
                .timestampType(TimestampType.forName(values.getString("message.timestamp.type")))
                .timestampBeforeMaxMs(values.getLong("message.timestamp.before.max.ms"))
                .timestampAfterMaxMs(values.getLong("message.timestamp.after.max.ms"))
                .flushMessages(values.getLong("flush.messages"))
                .flushMs(values.getLong("flush.ms"))
                .fileDeleteDelayMs(values.getLong("file.delete.delay.ms"))
                .maxDecompressedBytes(values.getInt("max.decompressed.message.bytes"))
                .deleteRetentionMs(values.getLong("delete.retention.ms"))
                .minCompactionLagMs(values.getLong("min.compaction.lag.ms"))
                .maxCompactionLagMs(values.getLong("max.compaction.lag.ms"))
                .minCleanableDirtyRatio(values.getDouble("min.cleanable.dirty.ratio"))
                .compactionVersions(values.getInt("ottla.compaction.versions"))
                .tier(TierSettings.toTierConfig(values))
                .build();
    }

    /** A topic's {@code min.insync.replicas}, for {@link ReplicaDefaults#minInSync}. */
    public static int minInSyncReplicas(Map<String, String> overrides, BrokerSettings broker, MetadataImage image) {
        return overrides.containsKey(MIN_IN_SYNC)
                ? values(overrides, broker).getInt(MIN_IN_SYNC)
                : ReplicaDefaults.atLevel(broker.minInSyncReplicas(), image);
    }

    /**
     * The settings of a coordinator's new topic, with its {@code min.insync.replicas}. They lack it if nobody has set a minimum, so that the
     * default follows the topic's replicas. Otherwise two nodes would both be needed.
     *
     * @param setting the broker setting that has this minimum
     */
    public static Map<String, String> withMinimum(
            Map<String, String> own, String setting, int minimum, BrokerSettings broker, MetadataImage image) {
        Map<String, String> all = new HashMap<>(own);
        if (broker.isSet(setting) || minInSyncReplicas(Map.of(), broker, image) != ReplicaDefaults.UNSET) {
            all.put(MIN_IN_SYNC, Integer.toString(minimum));
        }
        return Map.copyOf(all);
    }

    /** Whether somebody has said how long a topic's records stay, for the topic or for the node. */
    public static boolean isRetentionSet(Map<String, String> overrides, BrokerSettings broker) {
        return overrides.containsKey("retention.ms")
                || BrokerSynonyms.of("log.retention.ms").stream().anyMatch(broker::isSet);
    }

    /** Whether the topic names the retention that it would have anyway. A restore and a link set it even if nobody has chosen one. */
    public static boolean namesDefaultRetention(Map<String, String> overrides) {
        return DefaultRetention.TEXT.equals(overrides.get("retention.ms"));
    }

    private static final class DefaultRetention {
        static final String TEXT =
                String.valueOf(toLogConfig(Map.of(), BrokerSettings.defaults()).retentionMs());

        private DefaultRetention() {}
    }

    /** Whether a replica that misses records may become leader when no other is left. */
    public static boolean uncleanLeaderElection(Map<String, String> overrides, BrokerSettings broker) {
        return values(overrides, broker).getBoolean("unclean.leader.election.enable");
    }

    /** How many of the newest records of every key compaction keeps. */
    public static int compactionVersions(Map<String, String> overrides, BrokerSettings broker) {
        return values(overrides, broker).getInt("ottla.compaction.versions");
    }

    public static SettingValues values(Map<String, String> overrides, BrokerSettings broker) {
        Map<String, Object> set = new HashMap<>();
        for (Setting setting : Catalogue.TOPIC.all()) {
            TopicDefaults.find(setting.name(), broker.values()).ifPresent(value -> set.put(setting.name(), value));
        }
        set.putAll(OverrideCheck.readable(Catalogue.TOPIC, overrides));
        return new SettingValues(Catalogue.TOPIC, set);
    }

    /** Tests use the internal name to get segments below the bound of the public one. */
    private static int segmentBytes(SettingValues values) {
        return values.findLong("internal.segment.bytes")
                .map(Long::intValue)
                .orElseGet(() -> values.getInt("segment.bytes"));
    }

    private static Set<CleanupPolicy> cleanupPolicy(SettingValues values) {
        Set<CleanupPolicy> policies = EnumSet.noneOf(CleanupPolicy.class);
        values.getList("cleanup.policy")
                .forEach(name -> policies.add(CleanupPolicy.valueOf(name.toUpperCase(Locale.ROOT))));
        if (values.getBoolean(TierSettings.ENABLE)) {
            // The broker's default policy may have changed since the topic was tiered.
            policies.remove(CleanupPolicy.COMPACT);
        }
        return policies;
    }
}
