package io.ottla.protocol.api.records;

import io.ottla.actors.access.Access;
import io.ottla.actors.access.Operation;
import io.ottla.actors.access.Resource;
import io.ottla.actors.config.TopicSettings;
import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.partition.Partition;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.reply.Reply;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ApiHandler;
import io.ottla.protocol.api.ApiVersionRange;
import io.ottla.protocol.api.Countdown;
import io.ottla.protocol.api.RequestContext;
import io.ottla.protocol.api.WrongLeader;
import io.ottla.protocol.partition.Replicas;
import io.ottla.storage.config.LogConfig;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsPartitionResult;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsTopicResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** Moves the start of logs up (KIP-107). */
final class DeleteRecordsHandler implements ApiHandler<DeleteRecordsRequestData, DeleteRecordsResponseData> {
    private static final long UNKNOWN = -1;

    private final Broker broker;
    private final Replicas replicas;

    DeleteRecordsHandler(Broker broker) {
        this.broker = broker;
        this.replicas = new Replicas(broker.partitions());
    }

    @Override
    public ApiVersionRange versions() {
        return ApiVersionRange.of(ApiKeys.DELETE_RECORDS, 0, 2);
    }

    @Override
    public void handle(
            RequestContext context, DeleteRecordsRequestData request, Reply<DeleteRecordsResponseData> reply) {
        Access access = access(broker, context);
        DeleteRecordsResponseData response = new DeleteRecordsResponseData();
        int partitions = request.topics().stream()
                .mapToInt(topic -> topic.partitions().size())
                .sum();
        Countdown missing = new Countdown(partitions, () -> reply.complete(response));
        for (DeleteRecordsTopic topic : request.topics()) {
            DeleteRecordsTopicResult answer = new DeleteRecordsTopicResult().setName(topic.name());
            response.topics().add(answer);
            for (DeleteRecordsPartition partition : topic.partitions()) {
                DeleteRecordsPartitionResult result =
                        new DeleteRecordsPartitionResult().setPartitionIndex(partition.partitionIndex());
                answer.partitions().add(result);
                delete(access, Duration.ofMillis(request.timeoutMs()), topic.name(), partition, deleted -> {
                    result.setErrorCode(deleted.error().code()).setLowWatermark(deleted.lowWatermark());
                    WrongLeader.report(broker, context, result.errorCode(), topic.name(), result.partitionIndex());
                    missing.came();
                });
            }
        }
    }

    private void delete(
            Access access,
            Duration patience,
            String name,
            DeleteRecordsPartition partition,
            Reply<Partition.RecordsDeleted> reply) {
        Optional<TopicImage> topic = broker.metadata().image().topics().topic(name);
        Errors refusal = refusal(access, name, topic, partition);
        Optional<PartitionHandle> handle = topic.flatMap(known -> replicas.find(known, partition.partitionIndex()));
        if (refusal != Errors.NONE) {
            reply.complete(new Partition.RecordsDeleted(refusal, UNKNOWN));
        } else if (handle.isEmpty() || handle.get().sendsClientsAway()) {
            reply.complete(new Partition.RecordsDeleted(Errors.NOT_LEADER_OR_FOLLOWER, UNKNOWN));
        } else {
            Reply<Partition.RecordsDeleted> once = handle.get()
                    .untilSentAway(reply, new Partition.RecordsDeleted(Errors.NOT_LEADER_OR_FOLLOWER, UNKNOWN));
            handle.get().tell(new Partition.DeleteRecords(partition.offset(), patience, once));
        }
    }

    private Errors refusal(Access access, String name, Optional<TopicImage> topic, DeleteRecordsPartition partition) {
        if (!access.allows(Operation.DELETE, Resource.topic(name))) {
            return Errors.TOPIC_AUTHORIZATION_FAILED;
        }
        if (topic.flatMap(known -> known.partition(partition.partitionIndex())).isEmpty()) {
            return Errors.UNKNOWN_TOPIC_OR_PARTITION;
        }
        if (Topic.isInternal(name)) {
            return Errors.INVALID_TOPIC_EXCEPTION;
        }
        return isOnlyCompacted(name) ? Errors.POLICY_VIOLATION : Errors.NONE;
    }

    /** A log that is only compacted keeps the last record of every key, whoever asks. */
    private boolean isOnlyCompacted(String topic) {
        Map<String, String> own = broker.metadata().image().config(ConfigResource.topic(topic));
        LogConfig config = TopicSettings.toLogConfig(own, broker.settings().get());
        return config.isCompacted() && !config.isDeleted();
    }
}
