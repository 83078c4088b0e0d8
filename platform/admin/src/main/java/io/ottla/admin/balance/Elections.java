package io.ottla.admin.balance;

import static io.ottla.clients.KafkaResults.result;

import io.ottla.admin.Partitions;
import io.ottla.admin.Visibility;
import io.ottla.admin.group.GroupPositions;
import io.ottla.admin.group.PositionQuery;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.ElectionNotNeededException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.internals.Topic;
import org.jspecify.annotations.Nullable;

/** Elects the leaders of partitions at an operator's request. */
public final class Elections {
    /** What an unclean election costs. */
    public static final String LOSS =
            "A replica that is not in sync becomes the leader. The records that it lacks are lost for good, even acknowledged ones, unless a backup has them. Only a replica that returns with them keeps them for a while, as a stray log. A transaction may lose its end: stop transactional producers first, and look for hanging transactions afterwards.";

    private final Admin admin;

    /** The election in one partition. {@code problem} is null if it has a new leader. */
    public record Outcome(
            String topic, int partition, @Nullable String problem) {}

    /** Acts with this client's rights. */
    public Elections(Admin admin) {
        this.admin = admin;
    }

    /** Makes the first replica the leader in every partition of the cluster. Those that it leads already are left out. */
    public List<Outcome> preferred() {
        return elect(ElectionType.PREFERRED, null);
    }

    /** Like {@link #preferred()}, but for these partitions of a topic, or for the whole topic. */
    public List<Outcome> preferred(String topic, List<Integer> partitions) {
        return elect(
                ElectionType.PREFERRED,
                Partitions.of(admin, topic, partitions).stream()
                        .map(one -> new TopicPartition(topic, one.partition()))
                        .collect(Collectors.toSet()));
    }

    /** Those of a topic's partitions that have no leader; with null, those of all topics. Refuses if there is none. */
    public List<TopicPartition> leaderless(@Nullable String topic, List<Integer> partitions) {
        Map<String, List<TopicPartitionInfo>> topics =
                topic == null ? Partitions.ofAllTopics(admin) : Map.of(topic, Partitions.of(admin, topic, partitions));
        List<TopicPartition> found = topics.entrySet().stream()
                .flatMap(one -> one.getValue().stream()
                        .filter(partition -> !Partitions.hasLeader(partition))
                        .map(partition -> new TopicPartition(one.getKey(), partition.partition())))
                .sorted(Partitions.ORDER)
                .toList();
        if (found.isEmpty()) {
            throw new InvalidRequestException(
                    topic != null || Visibility.ofAllTopics(admin)
                            ? "each of these partitions has a leader, so none needs an unclean election"
                            : "each partition that you may describe has a leader; ACLs may hide others from you");
        }
        return found;
    }

    /** Gives each of these {@link #leaderless} partitions any running replica as its leader. See {@link #LOSS}. */
    public List<Outcome> unclean(List<TopicPartition> partitions) {
        List<Outcome> outcomes = elect(ElectionType.UNCLEAN, Set.copyOf(partitions));
        Map<TopicPartition, String> problems = new HashMap<>();
        List<TopicPartition> elected = outcomes.stream()
                .filter(one -> one.problem() == null)
                .map(one -> new TopicPartition(one.topic(), one.partition()))
                .filter(one -> !Topic.isInternal(one.topic()))
                .toList();
        try {
            if (!elected.isEmpty()) {
                takeGroupsBack(elected);
            }
        } catch (AuthorizationException notOfThisCaller) {
            return outcomes;
        } catch (KafkaException failure) {
            elected.forEach(one -> problems.put(
                    one,
                    "it has a leader, but groups may stand beyond its end and skip records; 'ottla group reset' takes them back: "
                            + failure.getMessage()));
        }
        return outcomes.stream()
                .map(one -> new Outcome(
                        one.topic(),
                        one.partition(),
                        problems.getOrDefault(new TopicPartition(one.topic(), one.partition()), one.problem())))
                .toList();
    }

    /** The offsets above a log's end go to new records. Members notice that by themselves, and a group without any would skip those. */
    private void takeGroupsBack(List<TopicPartition> partitions) {
        List<String> idle = result(
                        admin.listGroups(ListGroupsOptions.forConsumerGroups().inGroupStates(Set.of(GroupState.EMPTY)))
                                .all())
                .stream()
                .map(GroupListing::groupId)
                .toList();
        Map<String, Map<TopicPartition, Long>> positions = new HashMap<>();
        new PositionQuery(admin)
                .stable(idle, partitions)
                .forEach((group, answer) -> positions.put(group, result(answer).numbers()));
        Map<TopicPartition, OffsetSpec> read = positions.values().stream()
                .flatMap(one -> one.keySet().stream())
                .distinct()
                .collect(Collectors.toMap(one -> one, _ -> OffsetSpec.latest()));
        var ends = result(admin.listOffsets(read).all());
        positions.forEach((group, offsets) -> {
            Map<TopicPartition, OffsetAndMetadata> back = new HashMap<>();
            ends.forEach((partition, end) -> {
                if (offsets.getOrDefault(partition, 0L) > end.offset()) {
                    back.put(partition, new OffsetAndMetadata(end.offset()));
                }
            });
            if (!back.isEmpty()) {
                result(GroupPositions.commit(admin, group, false, back));
            }
        });
    }

    private List<Outcome> elect(ElectionType type, @Nullable Set<TopicPartition> partitions) {
        return result(admin.electLeaders(type, partitions).partitions()).entrySet().stream()
                .filter(one -> one.getValue()
                        .filter(ElectionNotNeededException.class::isInstance)
                        .isEmpty())
                .sorted(Map.Entry.comparingByKey(Partitions.ORDER))
                .map(one -> new Outcome(
                        one.getKey().topic(),
                        one.getKey().partition(),
                        one.getValue()
                                .map(failure -> Objects.requireNonNullElse(failure.getMessage(), "the election failed"))
                                .orElse(null)))
                .toList();
    }
}
