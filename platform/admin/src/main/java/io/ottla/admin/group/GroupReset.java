package io.ottla.admin.group;

import io.ottla.admin.Partitions;
import io.ottla.admin.Visibility;
import io.ottla.clients.KafkaResults;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.jspecify.annotations.Nullable;

/** Plans new offsets for a group. It knows the group as it was when it was made, and changes nothing. Blocks. */
public final class GroupReset {
    private final Admin admin;
    private final Optional<DescribedGroup> described;
    private final GroupPositions positions;
    private final Set<String> internal;

    /** What one partition's offset is and will be. {@code from} is null without a commit. */
    public record Change(TopicPartition partition, @Nullable Long from, long to) {}

    /**
     * The changes in the order of their partitions, and what the operator should know before they are made.
     *
     * @param denial why the caller may not make them; it is also among the warnings
     */
    public record Plan(List<Change> changes, List<String> warnings, Optional<String> denial) {}

    /** {@code sharedIfNew} says whether a group that does not exist becomes a share group. */
    public GroupReset(Admin admin, String group, boolean sharedIfNew) {
        this.admin = admin;
        described = DescribedGroup.find(admin, group).filter(found -> !found.isDead());
        positions = GroupPositions.read(
                admin, group, described.map(DescribedGroup::isShared).orElse(sharedIfNew));
        internal = described
                .map(found -> StreamsTopics.of(admin, found).internal())
                .orElse(Set.of());
    }

    /** Empty if the group does not exist. */
    public Optional<DescribedGroup> group() {
        return described;
    }

    /** Where the group stands. */
    public GroupPositions positions() {
        return positions;
    }

    /** The topics in which it has offsets. A streams group's internal ones are left out, because its input fills them anew. */
    public List<String> topics() {
        return positions.offsets().keySet().stream()
                .map(TopicPartition::topic)
                .filter(topic -> !internal.contains(topic))
                .distinct()
                .sorted()
                .toList();
    }

    /** A sentence if ACLs may hide some of a group's topics from the caller. */
    public static Optional<String> hiddenTopics(Admin admin) {
        return Visibility.ofAllTopics(admin)
                ? Optional.empty()
                : Optional.of("ACLs may hide topics from you. A group's offsets in those are left out.");
    }

    /** A sentence if the caller may not move offsets in some of these topics. A broker would refuse those, and move the others. */
    public static Optional<String> denial(Admin admin, Collection<TopicPartition> partitions) {
        List<String> topics =
                partitions.stream().map(TopicPartition::topic).distinct().toList();
        List<String> denied = KafkaResults.result(
                        admin.describeTopics(topics, new DescribeTopicsOptions().includeAuthorizedOperations(true))
                                .allTopicNames())
                .values()
                .stream()
                .filter(topic -> topic.authorizedOperations() != null
                        && !topic.authorizedOperations().contains(AclOperation.READ))
                .map(TopicDescription::name)
                .sorted()
                .toList();
        return denied.isEmpty()
                ? Optional.empty()
                : Optional.of("To move these offsets, you need READ on " + String.join(", ", denied) + ".");
    }

    /**
     * The plan for these partitions, which must exist and have leaders.
     *
     * @param allTopics whether they are meant to be all of the group's
     */
    public Plan plan(List<TopicPartition> partitions, ResetTarget target, boolean allTopics) {
        Partitions.requireLeaders(admin, partitions);
        Map<TopicPartition, Long> starts = Partitions.offsets(admin, partitions, OffsetSpec.earliest());
        Map<TopicPartition, Long> ends = Partitions.offsets(admin, partitions, OffsetSpec.latest());
        Map<TopicPartition, Long> atTime = target instanceof ResetTarget.ToTime time
                ? Partitions.offsets(
                        admin,
                        partitions,
                        OffsetSpec.forTimestamp(time.instant().toEpochMilli()))
                : Map.of();
        List<Change> changes = new ArrayList<>();
        List<TopicPartition> unread = new ArrayList<>(partitions);
        unread.removeIf(partition -> !(target instanceof ResetTarget.ShiftBy) || positions.offset(partition) != null);
        List<TopicPartition> moving = new ArrayList<>(partitions);
        if (unread.size() < partitions.size()) {
            moving.removeAll(new HashSet<>(unread));
        }
        for (TopicPartition partition : moving) {
            PartitionOffsets range = new PartitionOffsets(
                    partition,
                    positions.offset(partition),
                    Objects.requireNonNull(starts.get(partition)),
                    Objects.requireNonNull(ends.get(partition)));
            changes.add(
                    new Change(partition, range.committed(), range.moved(target, atTime.getOrDefault(partition, -1L))));
        }
        Map<TopicPartition, Long> stable =
                Partitions.offsets(admin, partitions, OffsetSpec.latest(), IsolationLevel.READ_COMMITTED);
        List<String> warnings =
                warnings(changes.stream().anyMatch(one -> one.to() > stable.getOrDefault(one.partition(), one.to())));
        if (!unread.isEmpty()) {
            warnings.add("The group has no offset to shift in " + unread.size() + " of the partitions, such as "
                    + unread.get(0) + ". They stay without one.");
        }
        if (allTopics) {
            hiddenTopics(admin).ifPresent(warnings::add);
        }
        Optional<String> denial = denial(admin, partitions);
        denial.ifPresent(warnings::add);
        return new Plan(changes, warnings, denial);
    }

    private List<String> warnings(boolean skipsTransaction) {
        List<String> warnings = new ArrayList<>();
        if (!internal.isEmpty()) {
            warnings.add(
                    "The application keeps its stores and internal topics, so records that it reads again count again.");
        }
        if (skipsTransaction) {
            warnings.add("The new offsets skip records of an open transaction, even if it commits later.");
        }
        if (described.isEmpty()) {
            warnings.add("This group does not exist. The reset creates it as a "
                    + (positions.shared() ? "share" : "consumer") + " group; check the name.");
        }
        if (positions.shared()) {
            warnings.add("Every record from the new offsets on is delivered anew, even if it was acknowledged.");
            warnings.add("The leases that workers hold end, and jobs that have become dead letters run again.");
        }
        return warnings;
    }
}
