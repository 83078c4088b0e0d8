package io.ottla.tiernode.repair;

import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.tier.read.Loader;
import io.ottla.tier.restore.PartitionCheck;
import io.ottla.tier.restore.Restorer;
import io.ottla.tier.saved.SavedStates;
import io.ottla.tier.saved.StateIndex;
import io.ottla.tier.saved.StatePart;
import io.ottla.tier.store.ObjectStore;
import io.ottla.tier.store.StoreException;
import io.ottla.tier.work.BackupSettings;
import io.ottla.tiernode.job.Execution;
import io.ottla.tiernode.job.Job;
import io.ottla.tiernode.job.JobReport;
import io.ottla.tiernode.job.TierContext;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicIdPartition;

/**
 * Compares the pointers of tiered and backed-up partitions with their objects, and reads the backup's state.
 *
 * @param visible whether the caller may see a topic
 * @param records whether to read all records too, and to compare those of the backup with the cluster's
 */
public record StoreCheck(TierContext context, Optional<String> topic, Predicate<String> visible, boolean records)
        implements Job.Work {
    /** The last fetch of a partition waits at its end, and holds up the first fetch of the next one. */
    private static final int FETCH_WAIT_MS = 5;

    @Override
    public void run(Execution on) throws IOException {
        Job job = on.job();
        ObjectStore store = on.store();
        List<TopicImage> all = context.storedTopics(topic);
        List<TopicImage> shown =
                all.stream().filter(one -> visible.test(one.name())).toList();
        Map<TopicIdPartition, PartitionCheck> checks = context.check(shown, job, store, records);
        try (Consumer<byte[], byte[]> consumer = context.node()
                .clients()
                .consumer(
                        TierContext.CLIENT_ID,
                        Map.of(
                                "isolation.level",
                                "read_committed",
                                "auto.offset.reset",
                                "earliest",
                                "fetch.max.wait.ms",
                                FETCH_WAIT_MS))) {
            CopyComparison comparison = new CopyComparison(consumer, new Loader(context.indexes(store)), job);
            for (TopicImage one : shown) {
                tell(job, checks, one, comparison);
            }
        }
        int hidden = all.size() - shown.size();
        if (hidden > 0) {
            job.skip("topics", "", "you may not describe " + Job.count(hidden, "tiered topic"));
        }
        if (topic.isEmpty() && context.backsUp()) {
            tellOfState(job, new SavedStates(store, on.keys()));
        }
        if (topic.isEmpty()) {
            for (String folder : new Restorer(store)
                    .unknownFolders(on.keys(), () -> context.image().tiers())) {
                job.fail(
                        "folder",
                        folder,
                        "it belongs to no topic that the cluster knows, and nothing deletes it;"
                                + " 'ottla tier restore --in-place' shows what it holds, or that a restored topic can take it over");
            }
        }
    }

    /** Reads the state that a restore would take. */
    private void tellOfState(Job job, SavedStates states) throws IOException {
        String remedy = "; 'ottla tier flush' saves a new one";
        Optional<StateIndex> index =
                states.newestOf(context.storeId(), damage -> job.fail("state", "", damage + remedy));
        Optional<StatePart.Backup> backup = states.backup(index);
        if (backup.isEmpty()) {
            job.fail("state", "", "the store has none with users and settings yet" + remedy);
            return;
        }
        if (!backup.get()
                .secrets()
                .map(StatePart.Sealed::keyId)
                .orElse("")
                .equals(context.backup().keyId())) {
            job.fail(
                    "state",
                    "",
                    "a broker with another " + BackupSettings.KEY + " has saved it. Give all brokers the same"
                            + remedy);
        } else {
            job.add(
                    JobReport.Outcome.OK,
                    "state",
                    "",
                    "saved at " + Instant.ofEpochMilli(index.orElseThrow().savedMs()));
        }
        if (!backup.get().leftOut().isEmpty()) {
            job.skip(
                    "secrets",
                    "",
                    "without " + BackupSettings.KEY
                            + ", the backup lacks users, passwords and the topics to be encrypted");
        }
    }

    private void tell(Job job, Map<TopicIdPartition, PartitionCheck> checks, TopicImage one, CopyComparison comparison)
            throws IOException {
        long bytes = 0;
        long unnamed = 0;
        boolean whole = true;
        for (TopicIdPartition id : TierContext.partitions(one)) {
            PartitionCheck check = Objects.requireNonNull(checks.get(id));
            if (context.storedTopics(Optional.of(one.name())).stream()
                    .noneMatch(now -> now.id().equals(one.id()))) {
                job.skip("topic", one.name(), "it was deleted or switched off meanwhile");
                return;
            }
            List<String> faults = check.faults().isEmpty() && !context.isTiered(one)
                    ? ofCopy(id, one, comparison).stream().toList()
                    : check.faults();
            faults.forEach(fault -> job.fail("partition", id.topicPartition().toString(), fault));
            whole &= faults.isEmpty();
            bytes += check.pointer().totals().bytes();
            unnamed += check.unnamedObjects();
        }
        if (!whole) {
            job.note(
                    "topic",
                    one.name(),
                    context.isTiered(one)
                            ? "'ottla tier repair' shows what can be mended from the objects that are left"
                            : "'ottla tier repair --topic " + one.name() + " --records' makes a damaged copy anew");
        } else {
            job.add(
                    JobReport.Outcome.OK,
                    "topic",
                    one.name(),
                    Job.count(one.partitions().size(), "partition") + ", " + Job.count(bytes, "byte")
                            + (records ? " read" : "")
                            + (records && !context.isTiered(one) ? " and compared with the cluster" : "")
                            + (unnamed > 0 ? "; " + Job.count(unnamed, "object") + " to be deleted" : ""));
        }
    }

    private Optional<String> ofCopy(TopicIdPartition id, TopicImage one, CopyComparison comparison) throws IOException {
        TierPointer copy = context.pointer(id);
        if (copy.manifest().isEmpty()) {
            return Optional.of("the backup has nothing of it yet; 'ottla tier status' says why");
        }
        try {
            return records
                    ? comparison.difference(
                            id.topicPartition(), copy, context.logConfig(one).isCompacted())
                    : Optional.empty();
        } catch (StoreException failure) {
            failure.rethrowUnlessOfObject();
            return Optional.of(TierContext.reason(failure));
        } catch (KafkaException failure) {
            return Optional.of("it cannot be compared: " + TierContext.reason(failure));
        }
    }
}
