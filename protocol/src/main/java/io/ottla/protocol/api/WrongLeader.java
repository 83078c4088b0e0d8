package io.ottla.protocol.api;

import io.ottla.actors.metadata.PartitionImage;
import io.ottla.protocol.Broker;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/** Reports to a connection that its client asked this node for a partition that another node leads. */
public final class WrongLeader {

    private WrongLeader() {}

    /** Reports the partition, if the error and the metadata both say that another node leads it. */
    public static void report(Broker broker, RequestContext context, short error, String topic, int partition) {
        if (error != Errors.NOT_LEADER_OR_FOLLOWER.code()) {
            return;
        }
        broker.metadata()
                .image()
                .topics()
                .topic(topic)
                .flatMap(known -> known.partition(partition))
                .ifPresent(known -> report(broker, context, topic, known));
    }

    /** The client asks who leads. A node that cannot know answers, and has it ask another node next time (safety rule M12). */
    public static void leaveIfIsolated(Broker broker, RequestContext context) {
        if (broker.partitions().isolatedLeaders() > 0) {
            context.connection().sendElsewhere();
        }
    }

    /** Reports the partition, if another node leads it. */
    static void report(Broker broker, RequestContext context, String topic, PartitionImage partition) {
        if (partition.leader() != PartitionImage.NO_LEADER && partition.leader() != broker.nodeId()) {
            context.connection()
                    .askedWrongLeader(
                            new TopicPartition(topic, partition.partition()),
                            partition.leader(),
                            partition.leaderEpoch());
        }
    }
}
