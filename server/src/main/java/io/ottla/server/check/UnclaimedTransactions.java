package io.ottla.server.check;

import static io.ottla.clients.KafkaResults.result;

import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.admin.transaction.OpenTransactions;
import io.ottla.parts.PartContext;
import io.ottla.protocol.Broker;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Aborts the open transactions of this broker's partitions that no coordinator knows. Snapshots of different moments leave such, and they
 * would hold readers with {@code read_committed} up for ever. Blocks.
 */
final class UnclaimedTransactions implements Runnable {
    static final Duration LOOK_EVERY = Duration.ofSeconds(15);
    private static final Logger LOG = LoggerFactory.getLogger(UnclaimedTransactions.class);

    private final PartContext node;
    private final Broker broker;
    private final UnclaimedWatch watch = new UnclaimedWatch();

    UnclaimedTransactions(PartContext node, Broker broker) {
        this.node = node;
        this.broker = broker;
    }

    @Override
    public synchronized void run() {
        Map<TopicPartition, Long> standing = watch.look(open(), coordinatorEpochs());
        if (standing.isEmpty()) {
            return;
        }
        Admin admin = node.clients().admin("ottla-transactions", LOOK_EVERY);
        try {
            if (!result(admin.describeCluster().clusterId()).equals(node.clusterId())) {
                return;
            }
            OpenTransactions transactions = new OpenTransactions(admin);
            Set<TopicPartition> unclaimed = transactions.unclaimed(standing);
            for (TopicPartition partition : watch.answered(unclaimed, coordinatorEpochs())) {
                long start = Objects.requireNonNull(standing.get(partition));
                transactions.abort(partition, start);
                LOG.warn(
                        "{}: aborted the transaction that began at offset {}, because no coordinator knows it. If its job has committed offsets for it, reset that group",
                        partition,
                        start);
            }
        } catch (KafkaException failure) {
            LOG.info("cannot look for transactions that no coordinator knows: {}", failure.getMessage());
        } finally {
            admin.close(Duration.ZERO);
        }
    }

    /** A mirror's transactions are known at its source. */
    private Map<TopicPartition, Long> open() {
        Map<TopicPartition, Long> open = new HashMap<>();
        for (TopicImage topic : broker.metadata().image().topics().all()) {
            for (PartitionImage one : topic.partitions()) {
                if (one.leader() == broker.nodeId() && !topic.mirrorState().linked()) {
                    TopicPartition partition = new TopicPartition(topic.name(), one.partition());
                    Optional.ofNullable(broker.partitions().find(partition))
                            .map(PartitionHandle::leadingView)
                            .map(view -> view.log())
                            .filter(log -> log.lastStableOffset() < log.highWatermark())
                            .ifPresent(log -> open.put(partition, log.lastStableOffset()));
                }
            }
        }
        return open;
    }

    private Optional<List<Integer>> coordinatorEpochs() {
        List<PartitionImage> partitions = broker.metadata()
                .image()
                .topics()
                .topic(Topic.TRANSACTION_STATE_TOPIC_NAME)
                .map(TopicImage::partitions)
                .orElse(List.of());
        return Optional.of(partitions.stream().map(PartitionImage::leaderEpoch).toList())
                .filter(any -> partitions.stream().allMatch(PartitionImage::hasLeader));
    }
}
