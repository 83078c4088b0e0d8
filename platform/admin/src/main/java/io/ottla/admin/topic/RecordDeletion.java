package io.ottla.admin.topic;

import io.ottla.admin.Partitions;
import io.ottla.admin.group.GroupCommits;
import io.ottla.clients.KafkaResults;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.PolicyViolationException;

/**
 * The plan to delete the oldest records of one topic.
 *
 * @param cuts by partition; those that would lose nothing are left out
 * @param loss what would be lost, in sentences
 */
public record RecordDeletion(List<Cut> cuts, String loss) {
    private static final int MAX_NAMED_GROUPS = 10;

    /** The offsets from {@code start} up to, but without, {@code before} go. */
    public record Cut(int partition, long start, long before, long end) {}

    /**
     * Plans to delete what lies before an offset. An offset beyond a partition's end empties it. Blocks.
     *
     * @param partitions of one topic
     */
    public static RecordDeletion beforeOffset(Admin admin, List<TopicPartition> partitions, long offset) {
        Partitions.requireLeaders(admin, partitions);
        return plan(admin, partitions, partition -> offset);
    }

    /** Plans to delete what lies before the first record at or after a time. Blocks. */
    public static RecordDeletion beforeTime(Admin admin, List<TopicPartition> partitions, long timeMs) {
        Partitions.requireLeaders(admin, partitions);
        // The ends come first, or a record that arrives between the two questions would be taken for an older one.
        ToLongFunction<TopicPartition> ends = offsets(admin, partitions, OffsetSpec.latest());
        ToLongFunction<TopicPartition> found = offsets(admin, partitions, OffsetSpec.forTimestamp(timeMs));
        return plan(
                admin, partitions, one -> found.applyAsLong(one) < 0 ? ends.applyAsLong(one) : found.applyAsLong(one));
    }

    /** Why no records of a topic may be deleted; empty if they may. */
    public static Optional<String> refusal(String topic) {
        return TopicPurpose.of(topic).map(purpose -> "Ottla needs the topic " + topic + ". " + purpose);
    }

    /** Deletes the records before these offsets. Records that were written since the plan stay. Blocks. */
    public static void apply(Admin admin, String topic, List<Cut> cuts) {
        Map<TopicPartition, RecordsToDelete> wanted = new HashMap<>();
        cuts.forEach(cut ->
                wanted.put(new TopicPartition(topic, cut.partition()), RecordsToDelete.beforeOffset(cut.before())));
        try {
            KafkaResults.result(admin.deleteRecords(wanted).all());
        } catch (PolicyViolationException e) {
            throw new PolicyViolationException(
                    "Records of " + topic
                            + " cannot be deleted: its cleanup.policy lacks delete, or it is a read-only mirror",
                    e);
        }
    }

    private static RecordDeletion plan(
            Admin admin, List<TopicPartition> partitions, ToLongFunction<TopicPartition> limit) {
        ToLongFunction<TopicPartition> starts = offsets(admin, partitions, OffsetSpec.earliest());
        ToLongFunction<TopicPartition> ends = offsets(admin, partitions, OffsetSpec.latest());
        Map<TopicPartition, Cut> cuts = new LinkedHashMap<>();
        for (TopicPartition one : partitions) {
            long end = ends.applyAsLong(one);
            Cut cut = new Cut(one.partition(), starts.applyAsLong(one), Math.min(limit.applyAsLong(one), end), end);
            if (cut.before() > cut.start()) {
                cuts.put(one, cut);
            }
        }
        if (!cuts.isEmpty()) {
            // A cut before the offset 0 deletes nothing, and meets the broker's own checks.
            apply(
                    admin,
                    partitions.getFirst().topic(),
                    cuts.values().stream()
                            .map(cut -> new Cut(cut.partition(), 0, 0, cut.end()))
                            .toList());
        }
        return cuts.isEmpty()
                ? new RecordDeletion(List.of(), "No record lies before that place.")
                : new RecordDeletion(List.copyOf(cuts.values()), loss(cuts, GroupCommits.of(admin, partitions)));
    }

    private static String loss(Map<TopicPartition, Cut> cuts, GroupCommits commits) {
        List<String> behind = new ArrayList<>();
        commits.byGroup().forEach((group, committed) -> {
            long unread = unread(cuts, committed.numbers());
            if (unread > 0) {
                behind.add(String.format(Locale.ROOT, "%s (%,d)", group.replaceAll("\\p{Cc}", "?"), unread));
            }
        });
        long records = unread(cuts, Map.of());
        String named = String.join(", ", behind.subList(0, Math.min(behind.size(), MAX_NAMED_GROUPS)))
                + (behind.size() > MAX_NAMED_GROUPS ? " and " + (behind.size() - MAX_NAMED_GROUPS) + " more" : "");
        return String.format(Locale.ROOT, "%,d record%s will be lost for good.", records, records == 1 ? "" : "s")
                + (behind.isEmpty() ? "" : " Groups that have not read all of them: " + named + ".")
                + (commits.complete()
                        ? ""
                        : " Groups may be missing: ACLs hide them from you, or a coordinator did not answer.");
    }

    private static long unread(Map<TopicPartition, Cut> cuts, Map<TopicPartition, Long> committed) {
        return cuts.entrySet().stream()
                .mapToLong(entry -> Math.max(
                        0,
                        entry.getValue().before()
                                - Math.max(entry.getValue().start(), committed.getOrDefault(entry.getKey(), 0L))))
                .sum();
    }

    private static ToLongFunction<TopicPartition> offsets(
            Admin admin, List<TopicPartition> partitions, OffsetSpec place) {
        Map<TopicPartition, Long> found = Partitions.offsets(admin, partitions, place);
        return partition -> Objects.requireNonNull(found.get(partition));
    }
}
