package io.ottla.protocol.api.share;

import io.ottla.coordinators.share.state.DeliveryState;
import io.ottla.coordinators.share.state.SharePartitionId;
import io.ottla.coordinators.share.state.StateAnswer;
import io.ottla.coordinators.share.state.StateBatch;
import io.ottla.coordinators.share.state.StateRequest;
import io.ottla.coordinators.share.state.StoredState;
import io.ottla.protocol.outbound.ShareTags;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DeleteShareGroupStateRequestData;
import org.apache.kafka.common.message.DeleteShareGroupStateResponseData;
import org.apache.kafka.common.message.InitializeShareGroupStateRequestData;
import org.apache.kafka.common.message.InitializeShareGroupStateResponseData;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateResponseData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryResponseData;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData;
import org.apache.kafka.common.message.WriteShareGroupStateResponseData;

/** Translates the requests and responses of the share coordinator's five APIs. */
final class ShareStateMessages {
    private ShareStateMessages() {}

    /** The answer for one share partition. */
    record Answered(SharePartitionId id, StateAnswer answer) {}

    static Stream<StateRequest> requests(InitializeShareGroupStateRequestData request) {
        return request.topics().stream()
                .flatMap(topic -> topic.partitions().stream()
                        .map(partition -> new StateRequest.Initialize(
                                new SharePartitionId(request.groupId(), topic.topicId(), partition.partition()),
                                partition.stateEpoch(),
                                partition.startOffset())));
    }

    static Stream<StateRequest> requests(ReadShareGroupStateRequestData request) {
        return request.topics().stream()
                .flatMap(topic -> topic.partitions().stream()
                        .map(partition -> ShareTags.read(
                                partition,
                                new SharePartitionId(request.groupId(), topic.topicId(), partition.partition()),
                                partition.leaderEpoch())));
    }

    static Stream<StateRequest> requests(WriteShareGroupStateRequestData request) {
        return request.topics().stream()
                .flatMap(topic -> topic.partitions().stream()
                        .map(partition -> write(
                                new SharePartitionId(request.groupId(), topic.topicId(), partition.partition()),
                                partition)));
    }

    private static StateRequest.Write write(
            SharePartitionId id, WriteShareGroupStateRequestData.PartitionData partition) {
        return ShareTags.write(partition, id)
                .orElseGet(() -> new StateRequest.Write(
                        id,
                        new StoredState(
                                partition.stateEpoch(),
                                partition.leaderEpoch(),
                                partition.startOffset(),
                                partition.stateBatches().stream()
                                        .map(ShareStateMessages::batch)
                                        .toList())));
    }

    /** An unknown state becomes one that cannot be stored either. */
    private static StateBatch batch(WriteShareGroupStateRequestData.StateBatch batch) {
        return new StateBatch(
                batch.firstOffset(),
                batch.lastOffset(),
                DeliveryState.of(batch.deliveryState()).orElse(DeliveryState.ACQUIRED),
                batch.deliveryCount());
    }

    static Stream<StateRequest> requests(DeleteShareGroupStateRequestData request) {
        return request.topics().stream()
                .flatMap(topic -> topic.partitions().stream()
                        .map(partition -> new StateRequest.Delete(
                                new SharePartitionId(request.groupId(), topic.topicId(), partition.partition()))));
    }

    static Stream<StateRequest> requests(ReadShareGroupStateSummaryRequestData request) {
        return request.topics().stream()
                .flatMap(topic -> topic.partitions().stream()
                        .map(partition -> new StateRequest.Summarize(
                                new SharePartitionId(request.groupId(), topic.topicId(), partition.partition()))));
    }

    static InitializeShareGroupStateResponseData initialized(List<Answered> answers) {
        return new InitializeShareGroupStateResponseData()
                .setResults(byTopic(
                        answers,
                        (topic, partitions) -> new InitializeShareGroupStateResponseData.InitializeStateResult()
                                .setTopicId(topic)
                                .setPartitions(partitions),
                        (number, answer) -> new InitializeShareGroupStateResponseData.PartitionResult()
                                .setPartition(number)
                                .setErrorCode(answer.error().code())));
    }

    static ReadShareGroupStateResponseData read(List<Answered> answers) {
        return new ReadShareGroupStateResponseData()
                .setResults(byTopic(
                        answers,
                        (topic, partitions) -> new ReadShareGroupStateResponseData.ReadStateResult()
                                .setTopicId(topic)
                                .setPartitions(partitions),
                        (number, answer) -> ShareTags.put(
                                        new ReadShareGroupStateResponseData.PartitionResult(), answer.state())
                                .setPartition(number)
                                .setErrorCode(answer.error().code())
                                .setStateEpoch(answer.state().stateEpoch())
                                .setStartOffset(answer.state().startOffset())
                                .setStateBatches(answer.state().batches().stream()
                                        .map(ShareStateMessages::toMessage)
                                        .toList())));
    }

    private static ReadShareGroupStateResponseData.StateBatch toMessage(StateBatch batch) {
        return new ReadShareGroupStateResponseData.StateBatch()
                .setFirstOffset(batch.first())
                .setLastOffset(batch.last())
                .setDeliveryState(batch.state().code())
                .setDeliveryCount((short) batch.deliveryCount());
    }

    static WriteShareGroupStateResponseData written(List<Answered> answers) {
        return new WriteShareGroupStateResponseData()
                .setResults(byTopic(
                        answers,
                        (topic, partitions) -> new WriteShareGroupStateResponseData.WriteStateResult()
                                .setTopicId(topic)
                                .setPartitions(partitions),
                        (number, answer) -> new WriteShareGroupStateResponseData.PartitionResult()
                                .setPartition(number)
                                .setErrorCode(answer.error().code())));
    }

    static DeleteShareGroupStateResponseData deleted(List<Answered> answers) {
        return new DeleteShareGroupStateResponseData()
                .setResults(byTopic(
                        answers,
                        (topic, partitions) -> new DeleteShareGroupStateResponseData.DeleteStateResult()
                                .setTopicId(topic)
                                .setPartitions(partitions),
                        (number, answer) -> new DeleteShareGroupStateResponseData.PartitionResult()
                                .setPartition(number)
                                .setErrorCode(answer.error().code())));
    }

    static ReadShareGroupStateSummaryResponseData summarized(List<Answered> answers) {
        return new ReadShareGroupStateSummaryResponseData()
                .setResults(byTopic(
                        answers,
                        (topic, partitions) -> new ReadShareGroupStateSummaryResponseData.ReadStateSummaryResult()
                                .setTopicId(topic)
                                .setPartitions(partitions),
                        (number, answer) -> ShareTags.put(
                                        new ReadShareGroupStateSummaryResponseData.PartitionResult(), answer.state())
                                .setPartition(number)
                                .setErrorCode(answer.error().code())
                                .setStateEpoch(answer.state().stateEpoch())
                                .setLeaderEpoch(answer.state().leaderEpoch())
                                .setStartOffset(answer.state().startOffset())
                                .setDeliveryCompleteCount(answer.completeCount())));
    }

    private static <T, P> List<T> byTopic(
            List<Answered> answers, BiFunction<Uuid, List<P>, T> topic, BiFunction<Integer, StateAnswer, P> partition) {
        Map<Uuid, List<P>> topics = new LinkedHashMap<>();
        answers.forEach(one -> topics.computeIfAbsent(one.id().topicId(), _ -> new ArrayList<>())
                .add(partition.apply(one.id().partition(), one.answer())));
        return topics.entrySet().stream()
                .map(entry -> topic.apply(entry.getKey(), entry.getValue()))
                .toList();
    }
}
