package io.ottla.streams.runtime.group;

import io.ottla.streams.runtime.Instance;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.Configurable;
import org.jspecify.annotations.Nullable;

/** Connects a consumer's rebalances to the engine. Its name differs from that of Kafka's library, so the two never share a group. */
public final class GroupAssignor implements ConsumerPartitionAssignor, Configurable {
    /** The consumer setting that carries the member's {@link ClassicProtocol}. */
    static final String MEMBERSHIP = "__ottla.streams.membership__";

    private @Nullable ClassicProtocol membership;

    @Override
    public void configure(Map<String, ?> configs) {
        membership = (ClassicProtocol) configs.get(MEMBERSHIP);
    }

    @Override
    public String name() {
        return Instance.ASSIGNOR;
    }

    @Override
    public List<RebalanceProtocol> supportedProtocols() {
        return List.of(RebalanceProtocol.COOPERATIVE);
    }

    @Override
    public ByteBuffer subscriptionUserData(Set<String> topics) {
        return Objects.requireNonNull(membership).join().encode();
    }

    @Override
    public void onAssignment(Assignment assignment, ConsumerGroupMetadata metadata) {
        Objects.requireNonNull(membership).receive(Answer.decode(assignment.userData()));
    }

    @Override
    public GroupAssignment assign(Cluster cluster, GroupSubscription group) {
        return Objects.requireNonNull(membership).lead(cluster, group);
    }
}
