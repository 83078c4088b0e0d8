package io.ottla.multinode.twin;

import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.jspecify.annotations.Nullable;

/** One sequence of operations on both brokers, with topics, groups and transactional ids that no other run uses. */
final class Run {
    final Topics topics;
    final Producers producers;
    final Writes writes;
    final Lookups lookups;
    final Reads reads;
    final Cleanups cleanups;
    final Tiering tiering;
    final Groups groups;
    final Offsets offsets;
    final Queues queues;

    private final List<Operation> operations;
    private int next;
    private @Nullable RuntimeException failure;

    Run(Twin twin, List<Operation> operations) {
        String prefix = "run-" + Long.toHexString(System.nanoTime()) + "-";
        this.operations = operations;
        this.topics = new Topics(twin, prefix);
        this.producers = new Producers(twin, prefix);
        this.writes = new Writes(twin, topics, producers);
        this.lookups = new Lookups(twin, topics, producers);
        this.reads = new Reads(twin, topics, lookups);
        this.cleanups = new Cleanups(twin, topics, producers, writes, lookups);
        this.tiering = new Tiering(twin, topics, lookups);
        this.groups = new Groups(twin, prefix);
        this.offsets = new Offsets(twin, topics, groups, producers);
        this.queues = new Queues(twin, topics, prefix);
    }

    /** Applies operations up to the next restart, the end or a failure. After a restart it goes on. */
    void advance() {
        while (failure == null && next < operations.size()) {
            try {
                operations.get(next).apply(this);
                offsets.expireVacantGroups();
                if (next + 1 < operations.size() && operations.get(next + 1) instanceof Operation.Restart) {
                    queues.beforeRestart();
                }
                next++;
            } catch (RuntimeException thrown) {
                failure = thrown;
            }
            if (awaitedRestart().isPresent()) {
                return;
            }
        }
    }

    /** The restart that it waits for; empty when it is over. */
    Optional<Operation.Restart> awaitedRestart() {
        return failure == null && next < operations.size() && operations.get(next) instanceof Operation.Restart restart
                ? Optional.of(restart)
                : Optional.empty();
    }

    Optional<Failure> failure() {
        return Optional.ofNullable(failure).map(cause -> new Failure(operations.subList(0, next + 1), cause));
    }

    void restarted() {
        producers.all().forEach(Producer::brokersRestarted);
        for (Topic topic : topics.all()) {
            topic.restartedShort = topic.shortened;
            topics.awaitLeaders(topic.all());
        }
        KafkaFaults.unblockAfterRestart(producers, topics.all());
    }

    void deleteTopic(Operation.DeleteTopic delete) {
        String name = topics.get(delete.topic()).name;
        topics.delete(delete);
        producers.all().forEach(producer -> producer.topicDeleted(name));
        offsets.awaitGone(name);
    }

    void readBack() {
        for (Topic topic : topics.all()) {
            tiering.awaitTrimmed(topic);
            topics.describe(topic);
            producers.describe(topic);
            for (TopicPartition partition : topic.all()) {
                reads.readBack(topic, partition);
                lookups.find(topic, partition, ListOffsetsRequest.MAX_TIMESTAMP, IsolationLevel.READ_UNCOMMITTED, 11);
                lookups.findEpochEnds(partition);
            }
        }
        producers.describe();
        queues.readBack();
        for (int group = 0; group < Groups.COUNT; group++) {
            groups.describe(group);
            offsets.readBack(group);
        }
    }
}
