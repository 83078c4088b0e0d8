package io.ottla.protocol.api;

import io.ottla.limits.logging.AuditLog.Change;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteResponseData;

/** Reads the resets and deletions of groups for {@link Audited}. */
final class GroupTrail {
    private GroupTrail() {}

    /**
     * A reset is a commit without a member. A consumer that assigns its partitions itself commits in the same way, all the time. So only
     * the first such commit on a connection counts, unless the client is known to be an administrator's.
     */
    static boolean isReset(RequestContext context, OffsetCommitRequestData request) {
        return request.generationIdOrMemberEpoch() < 0
                && (context.connection().client().commitsFirstTo(request.groupId())
                        || Stream.of("adminclient-", "ottla-cli", "ottla-console")
                                .anyMatch(context.clientId()::startsWith));
    }

    static void committed(OffsetCommitRequestData request, OffsetCommitResponseData response, Audited.Trail trail) {
        Map<String, Long> asked = new HashMap<>();
        request.topics()
                .forEach(topic -> topic.partitions().forEach(one -> {
                    asked.put(topic.name() + "-" + one.partitionIndex(), one.committedOffset());
                    asked.put(topic.topicId() + "-" + one.partitionIndex(), one.committedOffset());
                }));
        for (var topic : response.topics()) {
            String name = topic.name().isEmpty() ? topic.topicId().toString() : topic.name();
            TopicTrail.byOutcome(
                    trail,
                    topic.partitions(),
                    one -> one.errorCode(),
                    () -> new Change("SetOffsets", request.groupId()).with("topic", name),
                    (change, one) -> change.with(
                            "offset." + one.partitionIndex(), asked.get(name + "-" + one.partitionIndex())));
        }
    }

    static void offsetsDeleted(
            OffsetDeleteRequestData request, OffsetDeleteResponseData response, Audited.Trail trail) {
        for (var topic : response.topics()) {
            TopicTrail.byOutcome(
                    trail,
                    topic.partitions(),
                    one -> one.errorCode(),
                    () -> new Change("DeleteOffsets", request.groupId()).with("topic", topic.name()),
                    (change, one) -> change.with("offset." + one.partitionIndex(), null));
        }
    }

    static void queueReset(
            AlterShareGroupOffsetsRequestData request,
            AlterShareGroupOffsetsResponseData response,
            Audited.Trail trail) {
        Map<TopicPartition, Long> asked = new HashMap<>();
        request.topics()
                .forEach(topic -> topic.partitions()
                        .forEach(one -> asked.put(
                                new TopicPartition(topic.topicName(), one.partitionIndex()), one.startOffset())));
        for (var topic : response.responses()) {
            TopicTrail.byOutcome(
                    trail,
                    topic.partitions(),
                    one -> one.errorCode(),
                    () -> new Change("SetOffsets", request.groupId()).with("topic", topic.topicName()),
                    (change, one) -> change.with(
                            "offset." + one.partitionIndex(),
                            asked.get(new TopicPartition(topic.topicName(), one.partitionIndex()))));
        }
    }

    static void queueOffsetsDeleted(
            DeleteShareGroupOffsetsRequestData request,
            DeleteShareGroupOffsetsResponseData response,
            Audited.Trail trail) {
        response.responses()
                .forEach(topic -> trail.add(
                        topic.errorCode(),
                        () -> new Change("DeleteOffsets", request.groupId()).with("topic", topic.topicName())));
    }

    static void deleted(DeleteGroupsRequestData request, DeleteGroupsResponseData response, Audited.Trail trail) {
        response.results()
                .forEach(result -> trail.add(result.errorCode(), () -> new Change("DeleteGroup", result.groupId())));
    }
}
