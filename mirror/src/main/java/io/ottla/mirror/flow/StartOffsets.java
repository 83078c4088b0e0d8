package io.ottla.mirror.flow;

import static io.ottla.clients.KafkaResults.result;
import static java.util.Objects.requireNonNull;

import io.ottla.mirror.flow.progress.CopyEnd;
import io.ottla.mirror.flow.progress.PartitionProgress;
import io.ottla.mirror.flow.progress.ProgressNote;
import io.ottla.mirror.flow.settings.FlowSettings;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/** Finds where a stream starts, from the progress on the target and the logs of both clusters. */
final class StartOffsets {
    /** Where to read. */
    final Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
    /** The end of each copy that has one. */
    final Map<TopicPartition, CopyEnd> written = new HashMap<>();
    /** Progress that must become records before the stream starts. */
    final Map<TopicPartition, PartitionProgress> unstored = new HashMap<>();
    /** The steps in the share's note that belong to other partitions. */
    final Map<Long, ProgressNote.Step> inherited = new HashMap<>();

    private final CopyPlan plan;
    private final Flow flow;
    private final boolean transactional;
    private boolean groupIsNew;

    /** Earlier writers must be fenced. */
    StartOffsets(CopyPlan plan, Cluster source, Cluster target, boolean transactional) {
        this.plan = plan;
        this.transactional = transactional;
        flow = plan.flow();
        Map<TopicPartition, PartitionProgress> stored = stored();
        Set<TopicPartition> partitions = plan.topicIds().keySet();
        var starts = source.offsets(partitions, OffsetSpec.earliest());
        var ends = source.offsets(partitions, OffsetSpec.latest());
        try (CopyTails tails = new CopyTails(plan, source, target, transactional, stored);
                MissedDeletions deletions = new MissedDeletions(source)) {
            for (TopicPartition partition : partitions) {
                try {
                    long start = result(requireNonNull(starts.get(partition)));
                    long end = result(requireNonNull(ends.get(partition)));
                    PartitionProgress progress = stored.get(partition);
                    if (progress != null) {
                        resume(partition, progress, tails, start, end);
                        requireDeletions(partition, progress, deletions, end);
                    } else if (!plan.stopped().contains(partition)) {
                        begin(partition, start, end);
                    }
                } catch (KafkaException e) {
                    plan.stopped().stop(partition, e);
                }
            }
        }
    }

    /** The progress records of the plan's partitions, with the steps of the notes. */
    private Map<TopicPartition, PartitionProgress> stored() {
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
        Map<TopicPartition, PartitionProgress> stored = new HashMap<>();
        for (TopicPartition partition : plan.topicIds().keySet()) {
            String key = flow.rules().progressKey(partition);
            byte[] value = values.get(key);
            try {
                if (value != null) {
                    long id = ProgressNote.id(key, value);
                    PartitionProgress progress = PartitionProgress.parse(value);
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
            unstored.put(partition, plan.progress(partition, end - 1, -1, CopyEnd.UNKNOWN));
        }
        offsets.put(partition, new OffsetAndMetadata(latest ? end : start));
    }

    private void resume(TopicPartition partition, PartitionProgress stored, CopyTails tails, long start, long end) {
        long copyEnd = tails.end(partition);
        reportLostNote(partition, stored, copyEnd);
        PartitionProgress progress = tails.kept(partition, stored, start);
        if (!progress.equals(stored)) {
            unstored.put(partition, progress);
        }
        PartitionProgress.Resume resume = progress.resume(plan.ids(partition), start, end);
        resume.warning().ifPresent(warning -> flow.problems().report("offsets of " + partition, warning));
        offsets.put(partition, new OffsetAndMetadata(resume.offset(), resume.epoch(), ""));
        if (progress.isOfCopy(plan.ids(partition))) {
            // A marker that is still on its way may land behind the next record.
            written.put(
                    partition,
                    copyEnd < progress.copy().next() ? new CopyEnd(progress.copyOffset(), false) : progress.copy());
        }
    }

    /** A partition that must not go on stores no progress, because that would make it look recent. */
    private void requireDeletions(
            TopicPartition partition, PartitionProgress stored, MissedDeletions deletions, long end) {
        long from = requireNonNull(offsets.get(partition)).offset();
        if (!stored.isOfCopy(plan.ids(partition)) || from != stored.offset() + 1) {
            return;
        }
        try {
            deletions.require(
                    partition, from, end, plan.log().storedMs(flow.rules().progressKey(partition)));
        } catch (KafkaException e) {
            offsets.remove(partition);
            written.remove(partition);
            unstored.remove(partition);
            throw e;
        }
    }

    /** The copy has more than the progress record and one commit marker explain, and no note says what. */
    private void reportLostNote(TopicPartition partition, PartitionProgress progress, long copyEnd) {
        if (groupIsNew && progress.isOfCopy(plan.ids(partition)) && copyEnd > progress.copyOffset() + 2) {
            flow.problems()
                    .report(
                            "copy of " + partition,
                            "the group " + flow.settings().taskGroup()
                                    + " has no offsets, which held the latest progress:"
                                    + " records from source offset " + (progress.offset() + 1)
                                    + " on can be there twice");
        }
    }

    private void checkCluster(byte[] value) {
        String copiedFrom;
        try {
            copiedFrom = PartitionProgress.parse(value).clusterId();
        } catch (KafkaException e) {
            return; // A damaged record stops only its own partition.
        }
        if (PartitionProgress.differ(copiedFrom, plan.sourceId())) {
            throw new KafkaException(
                    "cluster " + plan.sourceId() + " answers at the source's address, but the copies came from "
                            + copiedFrom + ": correct bootstrap.servers, or give the new cluster another alias");
        }
    }
}
