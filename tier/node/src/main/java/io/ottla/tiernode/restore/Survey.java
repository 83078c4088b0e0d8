package io.ottla.tiernode.restore;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.controller.TierChange;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.registry.store.SchemaHistory;
import io.ottla.tier.restore.FoundPartition;
import io.ottla.tier.restore.FoundTopic;
import io.ottla.tier.restore.Inheritance;
import io.ottla.tier.saved.StatePart;
import io.ottla.tier.work.BackupSettings;
import io.ottla.tiernode.job.Action;
import io.ottla.tiernode.job.TierContext;
import io.ottla.tiernode.status.TierStatus;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.quota.ClientQuotaEntity;

/**
 * What the store and the cluster have, read before a restore changes anything.
 *
 * @param topics those to create, or that an earlier run has created
 * @param tiered this cluster's tiered topics, whose store may be ahead
 * @param copies the copies of this cluster's topics, which may have records that the logs lack
 * @param ranges the partitions that need no step, and in which groups may get offsets
 * @param state present if all that a saved state has is to come back
 * @param schemas present if the registry is to skip ids, and to get what it lacks
 */
record Survey(
        Here here,
        Wish wish,
        List<Topic> topics,
        List<Tiered> tiered,
        List<Copy> copies,
        Map<TopicIdPartition, Range> ranges,
        Groups groups,
        Optional<State> state,
        Optional<Schemas> schemas) {

    /** The cluster that is restored into. */
    record Here(MetadataImage image, String clusterId, BrokerSettings settings, long nowMs) {
        static Here of(TierContext context) {
            return new Here(
                    context.image(),
                    context.node().clusterId(),
                    context.broker().settings().get(),
                    context.broker().clock().millis());
        }

        BackupSettings backup() {
            return BackupSettings.of(settings);
        }
    }

    /** The offsets that a log has. */
    record Range(long start, long next) {}

    /**
     * @param onceEnded where the store's records of partition n once ended, at index n
     * @param whole a time before which it lacks no record; empty if it lacks none
     * @param create what the controller is to be asked for, besides the topic as the store has it
     * @param mended the damaged partitions that a restored topic does not need any more
     * @param inheritances of partition n at index n, if a restored topic is to take its objects over
     */
    record Topic(
            FoundTopic found,
            List<Long> onceEnded,
            Optional<Instant> whole,
            UnaryOperator<TierChange.Restore> create,
            Set<Integer> mended,
            List<Inheritance> inheritances) {}

    /** {@code rows} has what the leaders tell, by partition. */
    record Tiered(
            TopicImage topic,
            List<FoundPartition> found,
            Map<Integer, TierStatus.PartitionRow> rows,
            boolean hasMorePartitions) {}

    /**
     * @param differs the partitions that were written since, with other records
     * @param hasSourceOffsets whether connectors go on from its records, so that it is filled only with all other topics
     */
    record Copy(
            TopicImage topic,
            FoundTopic found,
            Map<Integer, Range> logs,
            Set<Integer> differs,
            boolean hasSourceOffsets) {}

    /**
     * @param onlyForward whether the cluster has gone back in time, so that its groups have offsets that may be too low
     * @param exact whether the topics end where they did when these offsets were saved; for those that only move forward, whether a state fits
     */
    record Groups(List<Group> all, boolean onlyForward, boolean exact) {
        static final Groups NONE = new Groups(List.of(), false, true);
    }

    /** A saved group, the offsets from which it skips no work, and those that it has here. */
    record Group(
            StatePart.Group saved, Map<TopicPartition, StatePart.Offset> safe, Map<TopicPartition, Long> present) {}

    /**
     * @param uncopied the names of the topics that the store has nothing of
     * @param settings empty without a backup, or if they need another key
     * @param acls those of this cluster; empty if it has no authorizer
     */
    record State(
            boolean hadBackup,
            Set<String> uncopied,
            Optional<StatePart.Settings> settings,
            List<StatePart.Quota> savedQuotas,
            Set<ClientQuotaEntity> quotas,
            List<StatePart.Acl> savedAcls,
            Optional<Set<AclBinding>> acls) {}

    /**
     * @param skipIds empty if the ids are far enough above already
     * @param records how many the saved state has for an empty registry, or 0
     * @param forgotten what this cluster's registry has forgotten
     * @param write gives the registry those records
     */
    record Schemas(Optional<Action> skipIds, int records, Use use, List<SchemaHistory.Lack> forgotten, Action write) {}

    /** What the registry has, compared with the saved one. */
    enum Use {
        EMPTY,
        SAME,
        OTHER
    }
}
