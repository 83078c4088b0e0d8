package io.ottla.protocol.outbound;

import io.ottla.actors.reply.Reply;
import io.ottla.coordinators.delivery.ShareSession;
import io.ottla.coordinators.delivery.state.QueueFigures;
import io.ottla.coordinators.share.LetterChunk;
import io.ottla.coordinators.share.RemoteShares;
import io.ottla.coordinators.share.state.DeliveryState;
import io.ottla.coordinators.share.state.QueueStart;
import io.ottla.coordinators.share.state.SharePartitionId;
import io.ottla.coordinators.share.state.StateAnswer;
import io.ottla.coordinators.share.state.StateBatch;
import io.ottla.coordinators.share.state.StateRequest;
import io.ottla.coordinators.share.state.StoredState;
import io.ottla.limits.conventions.HandledLetters;
import io.ottla.limits.conventions.OwnField;
import io.ottla.protocol.outbound.connection.WireCodec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DeleteShareGroupStateRequestData;
import org.apache.kafka.common.message.DeleteShareGroupStateResponseData;
import org.apache.kafka.common.message.InitializeShareGroupStateRequestData;
import org.apache.kafka.common.message.InitializeShareGroupStateResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateResponseData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryResponseData;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData;
import org.apache.kafka.common.message.WriteShareGroupStateResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** Share groups' questions to other nodes, as Kafka's brokers put them to each other. Any thread. */
final class TcpShares implements RemoteShares {
    private static final WireCodec INITIALIZE = new WireCodec(ApiKeys.INITIALIZE_SHARE_GROUP_STATE, (short) 0);
    private static final WireCodec READ = new WireCodec(ApiKeys.READ_SHARE_GROUP_STATE, (short) 0);
    private static final WireCodec WRITE = new WireCodec(ApiKeys.WRITE_SHARE_GROUP_STATE, (short) 1);
    private static final WireCodec DELETE = new WireCodec(ApiKeys.DELETE_SHARE_GROUP_STATE, (short) 0);
    private static final WireCodec SUMMARIZE = new WireCodec(ApiKeys.READ_SHARE_GROUP_STATE_SUMMARY, (short) 1);
    private static final WireCodec ACKNOWLEDGE = new WireCodec(ApiKeys.SHARE_ACKNOWLEDGE, (short) 1);
    private static final WireCodec PRODUCE = new WireCodec(ApiKeys.PRODUCE, (short) 12);
    private static final int STATE_LANE = 0;

    /** A dead-letter queue that lacks replicas must not hold up acknowledgements. */
    private static final int LETTER_LANE = 1;

    /** Figures wait for a state and for a disk. */
    private static final int FIGURES_LANE = 2;

    /** Old letters may wait for tiered storage. */
    private static final int READ_LETTERS_LANE = 3;

    private static final int PRODUCE_TIMEOUT_MS = 10_000;

    private final NodeRequests nodes;
    private final RemoteHighWatermarks highWatermarks;

    TcpShares(NodeRequests nodes, RemoteHighWatermarks highWatermarks) {
        this.nodes = nodes;
        this.highWatermarks = highWatermarks;
    }

    @Override
    public void call(int node, StateRequest request, Reply<StateAnswer> reply) {
        ask(node, request)
                .whenComplete((answer, failure) ->
                        reply.complete(failure == null ? answer : StateAnswer.of(Errors.COORDINATOR_NOT_AVAILABLE)));
    }

    private CompletionStage<StateAnswer> ask(int node, StateRequest request) {
        return switch (request) {
            case StateRequest.Write write ->
                nodes.ask(node, STATE_LANE, WRITE, write(write))
                        .thenApply(response -> only(((WriteShareGroupStateResponseData) response)
                                .results()
                                .get(0)
                                .partitions()
                                .get(0)
                                .errorCode()));
            case StateRequest.Read read ->
                nodes.ask(node, STATE_LANE, READ, read(read))
                        .thenApply(response -> state((ReadShareGroupStateResponseData) response, read.leaderEpoch()));
            case StateRequest.Initialize initialize ->
                nodes.ask(node, STATE_LANE, INITIALIZE, initialize(initialize))
                        .thenApply(response -> only(((InitializeShareGroupStateResponseData) response)
                                .results()
                                .get(0)
                                .partitions()
                                .get(0)
                                .errorCode()));
            case StateRequest.Delete _ ->
                nodes.ask(node, STATE_LANE, DELETE, delete(request.id()))
                        .thenApply(response -> only(((DeleteShareGroupStateResponseData) response)
                                .results()
                                .get(0)
                                .partitions()
                                .get(0)
                                .errorCode()));
            default ->
                nodes.ask(node, STATE_LANE, SUMMARIZE, summarize(request.id()))
                        .thenApply(response -> summary((ReadShareGroupStateSummaryResponseData) response));
        };
    }

    private static StateAnswer only(short error) {
        return StateAnswer.of(Errors.forCode(error));
    }

    private static ApiMessage write(StateRequest.Write write) {
        SharePartitionId id = write.id();
        StoredState state = write.state();
        var partition = new WriteShareGroupStateRequestData.PartitionData()
                .setPartition(id.partition())
                .setStateEpoch(state.stateEpoch())
                .setLeaderEpoch(state.leaderEpoch())
                .setStartOffset(state.startOffset())
                .setDeliveryCompleteCount(state.completeCount());
        if (state.revision().isOrdered()) {
            ShareTags.put(partition, write);
        }
        (state.revision().isOrdered() ? List.<StateBatch>of() : state.batches())
                .forEach(batch -> partition
                        .stateBatches()
                        .add(new WriteShareGroupStateRequestData.StateBatch()
                                .setFirstOffset(batch.first())
                                .setLastOffset(batch.last())
                                .setDeliveryState(batch.state().code())
                                .setDeliveryCount((short) batch.deliveryCount())));
        var topic = new WriteShareGroupStateRequestData.WriteStateData()
                .setTopicId(id.topicId())
                .setPartitions(List.of(partition));
        return new WriteShareGroupStateRequestData().setGroupId(id.group()).setTopics(List.of(topic));
    }

    private static ApiMessage read(StateRequest.Read read) {
        var partition = new ReadShareGroupStateRequestData.PartitionData()
                .setPartition(read.id().partition())
                .setLeaderEpoch(read.leaderEpoch());
        ShareTags.put(partition, read);
        var topic = new ReadShareGroupStateRequestData.ReadStateData()
                .setTopicId(read.id().topicId())
                .setPartitions(List.of(partition));
        return new ReadShareGroupStateRequestData()
                .setGroupId(read.id().group())
                .setTopics(List.of(topic));
    }

    private static StateAnswer state(ReadShareGroupStateResponseData response, int leaderEpoch) {
        var found = response.results().get(0).partitions().get(0);
        List<StateBatch> batches = found.stateBatches().stream()
                .map(batch -> new StateBatch(
                        batch.firstOffset(),
                        batch.lastOffset(),
                        DeliveryState.of(batch.deliveryState()).orElseThrow(),
                        batch.deliveryCount()))
                .toList();
        return found.errorCode() == Errors.NONE.code()
                ? StateAnswer.of(ShareTags.state(found)
                        .orElseGet(
                                () -> new StoredState(found.stateEpoch(), leaderEpoch, found.startOffset(), batches)))
                : only(found.errorCode());
    }

    private static ApiMessage initialize(StateRequest.Initialize request) {
        var partition = new InitializeShareGroupStateRequestData.PartitionData()
                .setPartition(request.id().partition())
                .setStateEpoch(request.stateEpoch())
                .setStartOffset(request.startOffset());
        var topic = new InitializeShareGroupStateRequestData.InitializeStateData()
                .setTopicId(request.id().topicId())
                .setPartitions(List.of(partition));
        return new InitializeShareGroupStateRequestData()
                .setGroupId(request.id().group())
                .setTopics(List.of(topic));
    }

    private static ApiMessage delete(SharePartitionId id) {
        var partition = new DeleteShareGroupStateRequestData.PartitionData().setPartition(id.partition());
        var topic = new DeleteShareGroupStateRequestData.DeleteStateData()
                .setTopicId(id.topicId())
                .setPartitions(List.of(partition));
        return new DeleteShareGroupStateRequestData().setGroupId(id.group()).setTopics(List.of(topic));
    }

    private static ApiMessage summarize(SharePartitionId id) {
        var partition = new ReadShareGroupStateSummaryRequestData.PartitionData().setPartition(id.partition());
        var topic = new ReadShareGroupStateSummaryRequestData.ReadStateSummaryData()
                .setTopicId(id.topicId())
                .setPartitions(List.of(partition));
        return new ReadShareGroupStateSummaryRequestData()
                .setGroupId(id.group())
                .setTopics(List.of(topic));
    }

    private static StateAnswer summary(ReadShareGroupStateSummaryResponseData response) {
        var found = response.results().get(0).partitions().get(0);
        return new StateAnswer(
                Errors.forCode(found.errorCode()),
                ShareTags.state(found)
                        .orElseGet(() -> new StoredState(
                                found.stateEpoch(), found.leaderEpoch(), found.startOffset(), List.of())),
                found.deliveryCompleteCount());
    }

    @Override
    public void remind(int node, SharePartitionId id) {
        var _ = nodes.ask(node, STATE_LANE, ACKNOWLEDGE, naming(id));
    }

    @Override
    public CompletionStage<Optional<QueueFigures>> figures(
            int node, SharePartitionId id, boolean added, boolean withKeys) {
        return nodes.ask(
                        node,
                        FIGURES_LANE,
                        ACKNOWLEDGE,
                        OwnField.put(naming(id), ShareTags.FIGURES, (byte) (added ? 1 : 0), (byte) (withKeys ? 1 : 0)))
                .handle((response, failure) -> failure == null ? ShareTags.figures(response) : Optional.empty());
    }

    @Override
    public CompletionStage<LetterChunk> letters(int node, HandledLetters.Source source, long offset) {
        // The letters belong to no one group.
        var request = naming(new SharePartitionId("-", source.topicId(), source.partition()));
        return nodes.ask(node, READ_LETTERS_LANE, ACKNOWLEDGE, ShareTags.askForLetters(request, offset))
                .thenApply(response -> ShareTags.letters(response).orElseThrow(Errors.LEADER_NOT_AVAILABLE::exception));
    }

    @Override
    public CompletionStage<Optional<List<QueueStart>>> queueStarts(int node, List<Integer> statePartitions) {
        var request = ShareTags.askForStarts(new ReadShareGroupStateSummaryRequestData(), statePartitions);
        return nodes.ask(node, FIGURES_LANE, SUMMARIZE, request)
                .thenApply(ShareTags::starts)
                .exceptionally(failure -> Optional.empty());
    }

    /** Kafka has no request to a share partition, so it is an acknowledgement of nothing by no member. */
    private static ShareAcknowledgeRequestData naming(SharePartitionId id) {
        var topic = new ShareAcknowledgeRequestData.AcknowledgeTopic().setTopicId(id.topicId());
        topic.partitions()
                .add(new ShareAcknowledgeRequestData.AcknowledgePartition().setPartitionIndex(id.partition()));
        var request = new ShareAcknowledgeRequestData()
                .setGroupId(id.group())
                .setMemberId(null)
                .setShareSessionEpoch(ShareSession.OPEN);
        request.topics().add(topic);
        return request;
    }

    @Override
    public void produce(int node, TopicPartition partition, MemoryRecords records, Reply<Errors> reply) {
        ProduceRequestData request =
                new ProduceRequestData().setAcks((short) -1).setTimeoutMs(PRODUCE_TIMEOUT_MS);
        request.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName(partition.topic())
                        .setPartitionData(List.of(new ProduceRequestData.PartitionProduceData()
                                .setIndex(partition.partition())
                                .setRecords(records))));
        nodes.ask(node, LETTER_LANE, PRODUCE, OwnField.put(request, new byte[] {ShareTags.DEAD_LETTERS}))
                .thenApply(response -> ((ProduceResponseData) response)
                        .responses()
                        .iterator()
                        .next()
                        .partitionResponses()
                        .get(0)
                        .errorCode())
                .whenComplete((error, failure) ->
                        reply.complete(failure == null ? Errors.forCode(error) : Errors.NETWORK_EXCEPTION));
    }

    @Override
    public CompletionStage<Map<TopicPartition, Long>> highWatermarks(int node, Set<TopicPartition> partitions) {
        return highWatermarks.read(node, partitions);
    }

    @Override
    public CompletionStage<Map<TopicPartition, Long>> logStarts(int node, Set<TopicPartition> partitions) {
        return highWatermarks.logStarts(node, partitions);
    }
}
