package io.ottla.protocol.api.cluster;

import io.ottla.actors.access.Operation;
import io.ottla.actors.access.Resource;
import io.ottla.actors.controller.Controller.PartitionName;
import io.ottla.actors.controller.Controller.PartitionResult;
import io.ottla.actors.controller.Controller.Reassignment;
import io.ottla.actors.reply.Reply;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ApiHandler;
import io.ottla.protocol.api.ApiVersionRange;
import io.ottla.protocol.api.ClusterView;
import io.ottla.protocol.api.Deadlines;
import io.ottla.protocol.api.LaterReply;
import io.ottla.protocol.api.RequestContext;
import io.ottla.protocol.api.TopicPolicy;
import io.ottla.protocol.api.Words;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignableTopic;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData.ReassignablePartitionResponse;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData.ReassignableTopicResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** AlterPartitionReassignments (KIP-455): begins, replaces and cancels reassignments. */
final class AlterPartitionReassignmentsHandler
        implements ApiHandler<AlterPartitionReassignmentsRequestData, AlterPartitionReassignmentsResponseData> {
    private final Broker broker;

    AlterPartitionReassignmentsHandler(Broker broker) {
        this.broker = broker;
    }

    @Override
    public ApiVersionRange versions() {
        return ApiVersionRange.of(ApiKeys.ALTER_PARTITION_REASSIGNMENTS, 0, 1);
    }

    @Override
    public void handle(
            RequestContext context,
            AlterPartitionReassignmentsRequestData request,
            Reply<AlterPartitionReassignmentsResponseData> reply) {
        if (!access(broker, context).allows(Operation.ALTER, Resource.CLUSTER)) {
            reply.complete(refused(request, Errors.CLUSTER_AUTHORIZATION_FAILED));
            return;
        }
        TopicPolicy policy = ClusterView.now(broker, access(broker, context)).policy();
        List<Reassignment> wanted = new ArrayList<>();
        List<PartitionResult> violations = new ArrayList<>();
        for (ReassignableTopic topic : request.topics()) {
            for (ReassignablePartition partition : topic.partitions()) {
                Reassignment one = new Reassignment(
                        new PartitionName(topic.name(), partition.partitionIndex()),
                        Optional.ofNullable(partition.replicas()).map(List::copyOf));
                policy.ofReassignment(one)
                        .map(words -> new PartitionResult(one.partition(), Errors.POLICY_VIOLATION, words))
                        .ifPresentOrElse(violations::add, () -> wanted.add(one));
            }
        }
        LaterReply.send(
                ApiKeys.ALTER_PARTITION_REASSIGNMENTS,
                broker.controller()
                        .reassignPartitions(
                                wanted, request.allowReplicationFactorChange(), Deadlines.of(request.timeoutMs())),
                reassigned -> response(
                        request,
                        Stream.concat(violations.stream(), reassigned.results().stream())
                                .toList()),
                error -> refused(request, error),
                reply);
    }

    private static AlterPartitionReassignmentsResponseData response(
            AlterPartitionReassignmentsRequestData request, List<PartitionResult> results) {
        Map<String, ReassignableTopicResponse> byTopic = new LinkedHashMap<>();
        for (PartitionResult one : results) {
            byTopic.computeIfAbsent(one.partition().topic(), topic -> new ReassignableTopicResponse().setName(topic))
                    .partitions()
                    .add(new ReassignablePartitionResponse()
                            .setPartitionIndex(one.partition().partition())
                            .setErrorCode(one.error().code())
                            .setErrorMessage(Words.of(one.error(), one.message())));
        }
        return new AlterPartitionReassignmentsResponseData()
                .setAllowReplicationFactorChange(request.allowReplicationFactorChange())
                .setErrorMessage(null)
                .setResponses(List.copyOf(byTopic.values()));
    }

    /** The Java admin client reports the error only for the partitions that the response lists. */
    private static AlterPartitionReassignmentsResponseData refused(
            AlterPartitionReassignmentsRequestData request, Errors error) {
        List<ReassignableTopicResponse> topics = new ArrayList<>();
        for (ReassignableTopic topic : request.topics()) {
            topics.add(new ReassignableTopicResponse()
                    .setName(topic.name())
                    .setPartitions(topic.partitions().stream()
                            .map(partition -> new ReassignablePartitionResponse()
                                    .setPartitionIndex(partition.partitionIndex())
                                    .setErrorCode(error.code())
                                    .setErrorMessage(error.message()))
                            .toList()));
        }
        return new AlterPartitionReassignmentsResponseData()
                .setAllowReplicationFactorChange(request.allowReplicationFactorChange())
                .setResponses(topics)
                .setErrorCode(error.code())
                .setErrorMessage(error.message());
    }
}
