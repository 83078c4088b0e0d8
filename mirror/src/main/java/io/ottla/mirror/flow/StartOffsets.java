package io.ottla.mirror.flow;

import static io.ottla.clients.KafkaResults.result;
import static java.util.Objects.requireNonNull;

import io.ottla.clients.TopicState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/** Finds where a stream starts, from the progress on the target and the logs of both clusters. */
final class StartOffsets {
    private static final int SYNCS_PER_PARTITION = 1024;

    /** Where to read. */
    final Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
    /** The last written offset of each copy that has one. */
    final Map<TopicPartition, Long> copyOffsets = new HashMap<>();
    /** Progress that must become records before the stream starts. */
    final Map<TopicPartition, Progress> unstored = new HashMap<>();
    /** The steps in the share's note that belong to other partitions. */
    final Map<Long, ProgressNote.Step> inherited = new HashMap<>();

    private final CopyPlan plan;
    private final Flow flow;
    private final Cluster source;
    private final Cluster target;
    private final boolean transactional;
    private final Map<TopicPartition, OffsetHistory> histories = new HashMap<>();
    private boolean syncsRead;
    private boolean groupIsNew;

    /** Earlier writers must be fenced. */
    StartOffsets(CopyPlan plan, Cluster source, Cluster target, boolean transactional) {
        this.plan = plan;
        this.source = source;
        this.target = target;
        this.transactional = transactional;
        flow = plan.flow();
        Map<TopicPartition, Progress> stored = stored();
        Set<TopicPartition> partitions = plan.topicIds().keySet();
        var starts = source.offsets(partitions, OffsetSpec.earliest());
        var ends = source.offsets(partitions, OffsetSpec.latest());
        var copyEnds = target.offsets(
                stored.keySet().stream().map(flow.rules()::remote).toList(), OffsetSpec.latest());
        for (TopicPartition partition : partitions) {
            try {
                long start = result(requireNonNull(starts.get(partition)));
                long end = result(requireNonNull(ends.get(partition)));
                Progress progress = stored.get(partition);
                if (progress != null) {
                    long copyEnd =
                            result(requireNonNull(copyEnds.get(flow.rules().remote(partition))));
                    reportLostNote(partition, progress, copyEnd);
                    resume(partition, kept(partition, progress, copyEnd, start), start, end);
                } else if (!plan.stopped().contains(partition)) {
                    begin(partition, start, end);
                }
            } catch (KafkaException e) {
                plan.stopped().stop(partition, e);
            }
        }
    }

    /** The progress records of the plan's partitions, with the steps of the notes. */
    private Map<TopicPartition, Progress> stored() {
        Map<Integer, ProgressNote> notes = transactional ? plan.log().notes() : Map.of();
        groupIsNew = transactional && notes.isEmpty();
        Map<String, byte[]> values = plan.log().read();
        plan.log()
                .checkSlots(
                        plan.besideMirrorMaker()
                                ? OptionalInt.empty()
                                : OptionalInt.of(plan.share().total()));
        values.values().forEach(this::checkCluster);
        Map<Long, ProgressNote.Step> steps = new HashMap<>();
        notes.values().forEach(note -> steps.putAll(note.steps()));
        ProgressNote own = notes.get(plan.share().slots().get(0));
        if (own != null && !own.steps().isEmpty()) {
            Set<Long> current = new HashSet<>();
            values.forEach((key, value) -> current.add(ProgressNote.id(key, value)));
            inherited.putAll(own.steps());
            inherited.keySet().retainAll(current);
        }
        Map<TopicPartition, Progress> stored = new HashMap<>();
        for (TopicPartition partition : plan.topicIds().keySet()) {
            String key = flow.rules().progressKey(partition);
            byte[] value = values.get(key);
            try {
                if (value != null) {
                    long id = ProgressNote.id(key, value);
                    Progress progress = Progress.parse(value);
                    ProgressNote.Step step = steps.get(id);
                    if (step != null) {
                        progress = step.after(progress);
                        unstored.put(partition, progress);
                        inherited.remove(id);
                    }
                    stored.put(partition, progress);
                }
            } catch (KafkaException e) {
                plan.stopped().stop(partition, e);
            }
        }
        return stored;
    }

    private void begin(TopicPartition partition, long start, long end) {
        FlowSettings settings = flow.settings();
        boolean latest =
                "latest".equals(settings.client(settings.source, "consumer").get("auto.offset.reset"));
        if (latest) {
            // Stored at once: a restart before the first commit must not skip to a later end.
            unstored.put(partition, plan.progress(partition, end - 1, -1, -1));
        }
        offsets.put(partition, new OffsetAndMetadata(latest ? end : start));
    }

    private void resume(TopicPartition partition, Progress progress, long start, long end) {
        Progress.Resume resume = progress.resume(plan.ids(partition), start, end);
        resume.warning().ifPresent(warning -> flow.problems().report("offsets of " + partition, warning));
        offsets.put(partition, new OffsetAndMetadata(resume.offset(), resume.epoch(), ""));
        if (hasSameCopy(partition, progress)) {
            copyOffsets.put(partition, progress.copyOffset());
        }
    }

    private boolean hasSameCopy(TopicPartition partition, Progress progress) {
        return progress.copyOffset() >= 0
                && !Progress.differ(progress.ids().copy(), plan.ids(partition).copy());
    }

    /** The copy has more than the progress record and one commit marker explain, and no note says what. */
    private void reportLostNote(TopicPartition partition, Progress progress, long copyEnd) {
        if (groupIsNew && hasSameCopy(partition, progress) && copyEnd > progress.copyOffset() + 2) {
            flow.problems()
                    .report(
                            "copy of " + partition,
                            "the group " + flow.settings().taskGroup()
                                    + " has no offsets, which held the latest progress:"
                                    + " records from source offset " + (progress.offset() + 1)
                                    + " on can be there twice");
        }
    }

    /** The progress that the copy still has. */
    private Progress kept(TopicPartition partition, Progress progress, long copyEnd, long sourceStart) {
        LostTail seen = flow.lostTails().get(partition);
        long keptEnd = seen != null && seen.copyOffset() == progress.copyOffset()
                ? Math.min(seen.keptEnd(), copyEnd)
                : copyEnd;
        if (!hasSameCopy(partition, progress) || keptEnd > progress.copyOffset()) {
            return progress;
        }
        long next = new LostTail(progress.copyOffset(), keptEnd)
                .resume(syncs(partition), transactional)
                .orElse(sourceStart);
        next = Math.min(next, progress.offset());
        flow.problems()
                .report(
                        "copy of " + partition,
                        "the target lost offsets " + keptEnd + " to " + progress.copyOffset() + " of "
                                + flow.rules().remote(partition) + "; copying again from source offset " + next);
        Progress earlier = new Progress(next - 1, -1, progress.ids(), progress.clusterId(), -1, progress.ownAliases());
        unstored.put(partition, earlier);
        return earlier;
    }

    private List<OffsetSync> syncs(TopicPartition partition) {
        FlowSettings settings = flow.settings();
        if (!syncsRead && settings.flag("emit.offset-syncs.enabled", true)) {
            syncsRead = true;
            Cluster cluster = settings.syncCluster().equals(settings.source) ? source : target;
            try (TopicState topic = cluster.reader(flow.rules().syncTopic(), record -> {
                var sync = MirrorRecords.readSync(record);
                histories
                        .computeIfAbsent(sync.getKey(), unused -> new OffsetHistory(SYNCS_PER_PARTITION))
                        .add(sync.getValue());
            })) {
                topic.readToEnd(cluster.admin());
            } catch (RuntimeException e) {
                histories.clear(); // Without syncs the whole partition is copied again.
            }
        }
        OffsetHistory history = histories.get(partition);
        return history == null ? List.of() : history.syncs();
    }

    private void checkCluster(byte[] value) {
        String copiedFrom;
        try {
            copiedFrom = Progress.parse(value).clusterId();
        } catch (KafkaException e) {
            return; // A damaged record stops only its own partition.
        }
        if (Progress.differ(copiedFrom, plan.sourceId())) {
            throw new KafkaException(
                    "cluster " + plan.sourceId() + " answers at the source's address, but the copies came from "
                            + copiedFrom + ": correct bootstrap.servers, or give the new cluster another alias");
        }
    }
}
