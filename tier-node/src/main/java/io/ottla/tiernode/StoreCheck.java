package io.ottla.tiernode;

import io.ottla.actors.metadata.TopicImage;
import io.ottla.tier.format.Keys;
import io.ottla.tier.restore.PartitionCheck;
import io.ottla.tier.restore.Restorer;
import io.ottla.tier.store.ObjectStore;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicIdPartition;

/**
 * Compares the pointers of tiered partitions with their objects.
 *
 * @param visible whether the caller may see a topic
 * @param records whether to read all records too
 */
record StoreCheck(TierContext context, Optional<String> topic, Predicate<String> visible, boolean records)
        implements Job.Work {

    @Override
    public void run(Job job, ObjectStore store, Keys keys) throws IOException {
        List<TopicImage> all = context.tieredTopics(topic);
        List<TopicImage> shown =
                all.stream().filter(one -> visible.test(one.name())).toList();
        Map<TopicIdPartition, PartitionCheck> checks = context.check(shown, job, store, records);
        shown.forEach(one -> tell(job, checks, one));
        int hidden = all.size() - shown.size();
        if (hidden > 0) {
            job.skip("topics", "", "you may not describe " + Job.count(hidden, "tiered topic"));
        }
        if (topic.isEmpty()) {
            for (String folder : new Restorer(store)
                    .unknownFolders(keys, () -> context.image().tiers())) {
                job.fail(
                        "folder",
                        folder,
                        "it belongs to no topic that the cluster knows, and nothing deletes it;"
                                + " 'ottla tier restore --in-place' shows what it holds, or that a restored topic can take it over");
            }
        }
    }

    private void tell(Job job, Map<TopicIdPartition, PartitionCheck> checks, TopicImage one) {
        long bytes = 0;
        long unnamed = 0;
        boolean whole = true;
        for (TopicIdPartition id : TierContext.partitions(one)) {
            PartitionCheck check = Objects.requireNonNull(checks.get(id));
            if (!context.image().tiers().topic(one.id()).enabled()) {
                job.skip("topic", one.name(), "it was deleted or switched off meanwhile");
                return;
            }
            check.faults()
                    .forEach(fault -> job.fail("partition", id.topicPartition().toString(), fault));
            whole &= check.faults().isEmpty();
            bytes += check.pointer().totals().bytes();
            unnamed += check.unnamedObjects();
        }
        if (!whole) {
            job.note(
                    "topic", one.name(), "'ottla tier repair' shows what can be mended from the objects that are left");
        } else {
            job.add(
                    JobReport.Outcome.OK,
                    "topic",
                    one.name(),
                    Job.count(one.partitions().size(), "partition") + ", " + Job.count(bytes, "byte")
                            + (records ? " read" : "")
                            + (unnamed > 0 ? "; " + Job.count(unnamed, "object") + " to be deleted" : ""));
        }
    }
}
