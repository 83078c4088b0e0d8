package io.ottla.server.stats;

import io.ottla.actors.checking.LogChecks;
import io.ottla.actors.config.TopicSettings;
import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.PartitionChangeCounts;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.PartitionView;
import io.ottla.protocol.Broker;
import io.ottla.storage.LogView;
import io.ottla.storage.ProducerMemory;
import io.ottla.web.metrics.BrokerStats.PartitionState;
import io.ottla.web.metrics.BrokerStats.ReplicaLog;
import io.ottla.web.metrics.BrokerStats.Replicas;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;

/** Figures of the replicas on this node, from the metadata and from what the replicas publish. */
final class ReplicaStats {
    /** A transaction is late this long after the longest timeout, as in Kafka. */
    private static final long LATE_AFTER_MS = 300_000;

    private final Broker broker;

    ReplicaStats(Broker broker) {
        this.broker = broker;
    }

    /** The log of a partition, if this node leads it. */
    static Optional<LogView> leaderLog(Broker broker, TopicPartition partition) {
        PartitionHandle handle = broker.partitions().find(partition);
        PartitionView view = handle == null ? null : handle.leadingView();
        return view == null ? Optional.empty() : Optional.of(view.log());
    }

    Replicas replicas(long replicationBytesOut) {
        List<PartitionState> led = partitions().stream()
                .filter(partition -> partition.leader() == broker.nodeId())
                .toList();
        int reassigning = 0;
        for (TopicImage topic : broker.metadata().image().topics().all()) {
            reassigning += count(
                    topic.partitions(),
                    partition -> partition.leader() == broker.nodeId() && partition.isReassigning());
        }
        Collection<PartitionHandle> hosted = broker.partitions().all();
        PartitionChangeCounts changes = broker.metadata().changeCounts();
        LogChecks.Figures checks = broker.logDirs().checks().figures();
        return new Replicas(
                hosted.size(),
                led.size(),
                count(led, PartitionState::underReplicated),
                count(led, PartitionState::underMinIsr),
                count(led, PartitionState::atMinIsr),
                count(hosted, PartitionHandle::isOffline),
                reassigning,
                changes.isrShrinks(),
                changes.isrExpands(),
                broker.partitions().replicationBytesIn(),
                replicationBytesOut,
                hosted.stream().mapToLong(PartitionHandle::followerLag).max().orElse(0),
                checks.checkedBytes(),
                checks.holesFound(),
                checks.holesRepaired(),
                hosted.stream()
                        .flatMap(handle -> handle.producers().stream())
                        .mapToLong(ProducerMemory::count)
                        .sum(),
                count(hosted, this::hasLateTransaction));
    }

    private boolean hasLateTransaction(PartitionHandle replica) {
        long lateBeforeMs =
                broker.clock().millis() - broker.settings().get().getInt("transaction.max.timeout.ms") - LATE_AFTER_MS;
        return replica.leadingView() != null
                && replica.producers()
                        .filter(producers -> producers.oldestTransactionMs() < lateBeforeMs)
                        .isPresent();
    }

    Collection<ReplicaLog> logs() {
        List<ReplicaLog> result = new ArrayList<>();
        for (PartitionHandle handle : broker.partitions().all()) {
            PartitionView view = handle.view();
            if (view != null) {
                LogView log = view.log();
                result.add(new ReplicaLog(
                        handle.id().topic(),
                        handle.id().partition(),
                        log.sizeInBytes(),
                        log.segmentCount(),
                        log.logStartOffset(),
                        log.logEndOffset(),
                        log.highWatermark() - log.lastStableOffset()));
            }
        }
        return result;
    }

    List<PartitionState> partitions() {
        MetadataImage image = broker.metadata().image();
        List<PartitionState> result = new ArrayList<>();
        for (TopicImage topic : image.topics().all()) {
            int minInSync = TopicSettings.minInSyncReplicas(
                    image.config(ConfigResource.topic(topic.name())),
                    broker.settings().get(),
                    image);
            for (PartitionImage partition : topic.partitions()) {
                if (PartitionChangeCounts.reportingNode(image, partition) == broker.nodeId()) {
                    result.add(state(topic.name(), partition, minInSync));
                }
            }
        }
        return result;
    }

    private PartitionState state(String topic, PartitionImage partition, int minInSync) {
        Optional<LogView> log = leaderLog(broker, new TopicPartition(topic, partition.partition()));
        int replicas = partition.replicas().size();
        int inSync = partition.isr().size();
        return new PartitionState(
                topic,
                partition.partition(),
                partition.leader(),
                partition.leader() == partition.replicas().get(0),
                replicas,
                inSync,
                inSync < replicas - partition.addingReplicas().size(),
                partition.minInSync(minInSync),
                log.stream().mapToLong(LogView::logStartOffset).findAny(),
                log.stream().mapToLong(LogView::highWatermark).findAny());
    }

    private static <T> int count(Collection<T> items, Predicate<T> condition) {
        return (int) items.stream().filter(condition).count();
    }
}
