package io.ottla.http.rest.member;

import io.ottla.clients.ClusterClients;
import io.ottla.http.rest.member.state.MemberDescriptor;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.common.KafkaFuture;

/**
 * The leader of a classic group starts a rebalance when it sees a topic grow. A leader that another node takes over has the old
 * assignment and the new metadata, and sees no change.
 */
final class UnassignedPartitions {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private UnassignedPartitions() {}

    /** Whether a partition of these topics may have no member. Blocks. */
    static boolean mayExist(ClusterClients clients, MemberDescriptor member, Set<String> topics) {
        String name = member.id().group();
        try (Admin admin = clients.as(member.creator()).admin(member.id().name(), TIMEOUT)) {
            ConsumerGroupDescription group = Objects.requireNonNull(
                    join(admin.describeConsumerGroups(List.of(name)).all()).get(name));
            long assigned = group.members().stream()
                    .flatMap(one -> one.assignment().topicPartitions().stream())
                    .filter(partition -> topics.contains(partition.topic()))
                    .count();
            long existing = join(admin.describeTopics(topics).allTopicNames()).values().stream()
                    .mapToLong(topic -> topic.partitions().size())
                    .sum();
            return assigned < existing;
        } catch (CompletionException unknown) {
            return true;
        }
    }

    private static <T> T join(KafkaFuture<T> answer) {
        return answer.toCompletionStage().toCompletableFuture().join();
    }
}
