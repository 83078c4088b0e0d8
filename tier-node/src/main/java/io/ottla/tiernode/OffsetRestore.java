package io.ottla.tiernode;

import static io.ottla.clients.KafkaResults.result;

import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.admin.group.GroupPositions;
import io.ottla.tier.saved.StatePart;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidMetadataException;

/**
 * Commits saved offsets. An offset that a group has here already stays. Blocks.
 *
 * @param restored where the restored records of each partition start and end; later offsets are used again for other records
 * @param isRestored whether the topic that had this id is among them
 * @param topic the only topic that is restored
 */
record OffsetRestore(
        Admin admin,
        Job job,
        Map<TopicPartition, TierPointer> restored,
        Predicate<Uuid> isRestored,
        Optional<String> topic) {
    private static final int ATTEMPTS = 10;
    private static final Duration PAUSE = Duration.ofMillis(300);

    void restore(StatePart.Group group, RestorePoint.Rewinding rewinding) {
        List<StatePart.Offset> wanted = new ArrayList<>();
        Set<String> lost = new TreeSet<>();
        for (StatePart.Offset offset : group.offsets()) {
            if (restored.containsKey(partition(offset))
                    && offset.topicId().map(isRestored::test).orElse(true)) {
                wanted.add(offset);
            } else if (topic.map(offset.topic()::equals).orElse(true)) {
                lost.add(offset.topic());
            }
        }
        try {
            if (topic.isEmpty() || !wanted.isEmpty()) {
                restoreSettings(group);
            }
            if (!wanted.isEmpty()) {
                restore(group, wanted, rewinding);
            }
        } catch (KafkaException failure) {
            boolean busy = GroupPositions.hasMembers(failure);
            job.fail(
                    "group",
                    group.name(),
                    busy ? "it has members; stop them, then run the command again" : TierContext.reason(failure));
        }
        if (!lost.isEmpty()) {
            job.skip("group", group.name(), "its offsets in topics that are not restored: " + String.join(", ", lost));
        }
    }

    /** A queue without its settings would deliver aborted records, or drop failed ones. What is set here already stays. */
    private void restoreSettings(StatePart.Group group) {
        if (group.settings().isEmpty()) {
            return;
        }
        ConfigResource resource = new ConfigResource(ConfigResource.Type.GROUP, group.name());
        Map<String, String> missing = new TreeMap<>(group.settings());
        result(admin.describeConfigs(List.of(resource)).all())
                .getOrDefault(resource, new Config(List.of()))
                .entries()
                .stream()
                .filter(entry -> entry.source() == ConfigEntry.ConfigSource.DYNAMIC_GROUP_CONFIG)
                .forEach(entry -> missing.remove(entry.name()));
        if (missing.isEmpty()) {
            return;
        }
        List<AlterConfigOp> changes = missing.entrySet().stream()
                .map(one -> new AlterConfigOp(new ConfigEntry(one.getKey(), one.getValue()), AlterConfigOp.OpType.SET))
                .toList();
        try {
            result(admin.incrementalAlterConfigs(
                            Map.of(resource, changes), new AlterConfigsOptions().validateOnly(!job.executes))
                    .all());
            job.changed("group", group.name(), "its settings " + missing);
        } catch (InvalidConfigurationException refused) {
            job.fail("group", group.name(), "its settings " + missing + " are refused: " + refused.getMessage());
        }
    }

    private void restore(StatePart.Group group, List<StatePart.Offset> wanted, RestorePoint.Rewinding rewinding) {
        Map<TopicPartition, OffsetAndMetadata> present = present(group);
        List<StatePart.Offset> missing = wanted.stream()
                .filter(one -> !present.containsKey(partition(one)))
                .toList();
        if (missing.size() < wanted.size()) {
            job.skip(
                    "group",
                    group.name(),
                    "it keeps " + Job.count(wanted.size() - missing.size(), "offset") + " that it has here");
            noteLaterOffsets(group, wanted, present, rewinding);
        }
        if (missing.isEmpty()) {
            return;
        }
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        List<String> notes = new ArrayList<>();
        Set<String> fromStart = new TreeSet<>();
        for (StatePart.Offset one : missing) {
            TierPointer log = restored.getOrDefault(partition(one), TierPointer.NONE);
            Optional<StatePart.Offset> earlier = rewinding.of(group, one);
            // Without an offset in the log, a consumer would by default begin at its end.
            long offset =
                    Math.max(earlier.map(StatePart.Offset::offset).orElse(0L), Math.min(one.offset(), log.start()));
            if (offset < log.start()) {
                if (earlier.isPresent() && !one.topic().endsWith(RestorePoint.REPARTITION)) {
                    notes.add("it may not have read the offsets " + offset + " to " + (log.start() - 1) + " of "
                            + partition(one) + ", which had expired or were deleted");
                }
                offset = log.start();
            }
            if (earlier.isEmpty()) {
                fromStart.add(partition(one).toString());
            } else if (offset > log.next()) {
                notes.add("its offset in " + partition(one) + " falls from " + offset + " to the log's end, "
                        + log.next());
            }
            long committed = Math.min(offset, log.next());
            // Streams notes there which windows it has emitted, so metadata holds only for its own offset.
            String metadata = earlier.filter(saved -> saved.offset() == committed)
                    .map(StatePart.Offset::metadata)
                    .orElse("");
            offsets.put(partition(one), new OffsetAndMetadata(committed, metadata));
        }
        if (job.executes) {
            commit(group, offsets);
        }
        job.changed("group", group.name(), Job.count(offsets.size(), "offset"));
        notes.forEach(note -> job.note("group", group.name(), note));
        if (!fromStart.isEmpty()) {
            job.note(
                    "group",
                    group.name(),
                    "it starts at the first record where it had no offset yet: " + String.join(", ", fromStart));
        }
    }

    /** A job that was started too early has committed the end of its input. One that has worked since a restore looks the same. */
    private void noteLaterOffsets(
            StatePart.Group group,
            List<StatePart.Offset> wanted,
            Map<TopicPartition, OffsetAndMetadata> present,
            RestorePoint.Rewinding rewinding) {
        List<String> later = new ArrayList<>();
        for (StatePart.Offset one : wanted) {
            OffsetAndMetadata kept = present.get(partition(one));
            long saved = rewinding.of(group, one).map(StatePart.Offset::offset).orElse(0L);
            if (kept != null && kept.offset() > saved) {
                later.add(kept.offset() + " in " + partition(one) + " instead of " + saved);
            }
        }
        if (!later.isEmpty()) {
            job.note(
                    "group",
                    group.name(),
                    "it has " + later.get(0)
                            + (later.size() > 1 ? ", and " + Job.count(later.size() - 1, "more such offset") : "")
                            + ". If it was started before the restore, it skips records: stop it, delete its offsets in the restored topics, and run the command again");
        }
    }

    private Map<TopicPartition, OffsetAndMetadata> present(StatePart.Group group) {
        try {
            return GroupPositions.read(admin, group.name(), group.share()).offsets();
        } catch (GroupIdNotFoundException none) {
            return Map.of();
        }
    }

    /** The coordinator may learn of a new topic a moment later. */
    private void commit(StatePart.Group group, Map<TopicPartition, OffsetAndMetadata> offsets) {
        for (int attempt = 1; ; attempt++) {
            try {
                result(GroupPositions.commit(admin, group.name(), group.share(), offsets));
                return;
            } catch (InvalidMetadataException early) {
                if (attempt == ATTEMPTS) {
                    throw early;
                }
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        }
    }

    private static TopicPartition partition(StatePart.Offset offset) {
        return new TopicPartition(offset.topic(), offset.partition());
    }
}
