package io.ottla.streams.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.NoOffsetForPartitionException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/** A consumer in a group of either protocol: its positions and commits. */
abstract class GroupConsumer extends SimulatedConsumer {
    final @Nullable String instanceId;
    final SimulatedProcess process;
    private final Coordinator group;
    String memberId = "";
    int generation = -1;

    /** Whether a rebalance refuses its commits. */
    boolean joining;

    GroupConsumer(
            SimulatedLog log,
            Coordinator group,
            Random random,
            Map<String, Object> settings,
            SimulatedProcess process) {
        super(log, random);
        this.group = group;
        this.process = process;
        instanceId = (String) settings.get("group.instance.id");
    }

    /** Takes one step of the protocol. */
    abstract void followGroup();

    abstract void leave(boolean tellsGroup);

    @Override
    public Map<MetricName, Metric> metrics() {
        MetricName name = new MetricName("heartbeat-total", "consumer-coordinator-metrics", "", Map.of());
        return Map.of(name, new Metric() {
            @Override
            public MetricName metricName() {
                return name;
            }

            @Override
            public Object metricValue() {
                return process.heartbeats;
            }
        });
    }

    public void unsubscribe() {
        leave(instanceId == null);
    }

    public void close(CloseOptions options) {
        leave(
                switch (options.groupMembershipOperation()) {
                    case LEAVE_GROUP -> true;
                    case REMAIN_IN_GROUP -> false;
                    case DEFAULT -> instanceId == null;
                });
    }

    @Override
    public ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
        if (!log.absent) {
            followGroup();
            findPositions();
        }
        return super.poll(timeout);
    }

    private void findPositions() {
        List<TopicPartition> unknown = new ArrayList<>();
        for (TopicPartition input : assigned) {
            if (!positions.containsKey(input) && !log.commitPending(input)) {
                Optional.ofNullable(log.commits.get(input))
                        .ifPresentOrElse(commit -> seek(input, commit), () -> unknown.add(input));
            }
        }
        if (!unknown.isEmpty()) {
            throw new NoOffsetForPartitionException(unknown);
        }
    }

    @Override
    public long position(TopicPartition input, Duration timeout) {
        requireAssigned(Set.of(input));
        if (!positions.containsKey(input)) {
            findPositions();
        }
        return super.position(input, timeout);
    }

    public Map<TopicPartition, OffsetAndMetadata> committed(Set<TopicPartition> inputs, Duration timeout) {
        log.requireBroker();
        if (inputs.stream().anyMatch(log::commitPending)) {
            throw new TimeoutException("A transaction has offsets that wait");
        }
        return new HashMap<>(log.commits);
    }

    public void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets, Duration timeout) {
        commitSync(offsets);
    }

    public void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets) {
        log.requireBroker();
        if (joining) {
            throw new RebalanceInProgressException();
        }
        group.requireCurrent(memberId, generation);
        log.commits.putAll(offsets);
    }

    @SuppressWarnings("removal") // Only Kafka's own consumers are meant to create it.
    public ConsumerGroupMetadata groupMetadata() {
        return new ConsumerGroupMetadata(
                SimulatedApplication.ID, generation, memberId, Optional.ofNullable(instanceId));
    }
}
