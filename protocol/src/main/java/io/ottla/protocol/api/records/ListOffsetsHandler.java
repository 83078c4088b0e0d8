package io.ottla.protocol.api.records;

import io.ottla.actors.access.Operation;
import io.ottla.actors.access.Resource;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.partition.PartitionView;
import io.ottla.actors.reply.Reply;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ApiHandler;
import io.ottla.protocol.api.ApiVersionRange;
import io.ottla.protocol.api.LaterReply;
import io.ottla.protocol.api.RequestContext;
import io.ottla.protocol.api.WrongLeader;
import io.ottla.protocol.api.config.LinkRequests;
import io.ottla.protocol.partition.Lookup;
import io.ottla.protocol.partition.Replicas;
import io.ottla.storage.SuspectBatchException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds offsets: the first, the last, those at a time. What needs a disk is looked up away from the event loop. */
final class ListOffsetsHandler implements ApiHandler<ListOffsetsRequestData, ListOffsetsResponseData> {
    private static final Logger LOG = LoggerFactory.getLogger(ListOffsetsHandler.class);

    /** Since which version each special timestamp may be asked for. */
    private static final Map<Long, Integer> FIRST_VERSION_WITH = Map.of(
            ListOffsetsRequest.LATEST_TIMESTAMP, 1,
            ListOffsetsRequest.EARLIEST_TIMESTAMP, 1,
            ListOffsetsRequest.MAX_TIMESTAMP, 7,
            ListOffsetsRequest.EARLIEST_LOCAL_TIMESTAMP, 8,
            ListOffsetsRequest.LATEST_TIERED_TIMESTAMP, 9,
            ListOffsetsRequest.EARLIEST_PENDING_UPLOAD_TIMESTAMP, 11);

    /** Since this version an answer tells the leader epoch of the record. */
    private static final short FIRST_WITH_LEADER_EPOCH = 4;

    private final Broker broker;
    private final Replicas replicas;

    ListOffsetsHandler(Broker broker) {
        this.broker = broker;
        this.replicas = new Replicas(broker.partitions());
    }

    @Override
    public ApiVersionRange versions() {
        return ApiVersionRange.of(ApiKeys.LIST_OFFSETS, 1, 11);
    }

    @Override
    public void handle(RequestContext context, ListOffsetsRequestData request, Reply<ListOffsetsResponseData> reply) {
        List<CompletableFuture<?>> searches = new ArrayList<>();
        ListOffsetsResponseData response = answer(context, request, searches);
        if (searches.isEmpty()) {
            reply.complete(response);
            return;
        }
        LaterReply.send(
                ApiKeys.LIST_OFFSETS,
                CompletableFuture.allOf(searches.toArray(CompletableFuture[]::new))
                        .thenApply(done -> response),
                Function.identity(),
                error -> refused(request, error),
                reply);
    }

    private static ListOffsetsResponseData refused(ListOffsetsRequestData request, Errors error) {
        ListOffsetsResponseData response = new ListOffsetsResponseData();
        for (ListOffsetsTopic topic : request.topics()) {
            response.topics()
                    .add(new ListOffsetsTopicResponse()
                            .setName(topic.name())
                            .setPartitions(topic.partitions().stream()
                                    .map(partition -> failed(partition, error))
                                    .toList()));
        }
        return response;
    }

    /** The answers of partitions that need a disk or the store are filled in when the stages added to {@code searches} complete. */
    private ListOffsetsResponseData answer(
            RequestContext context, ListOffsetsRequestData request, List<CompletableFuture<?>> searches) {
        MetadataImage image = broker.metadata().image();
        Set<TopicPartition> duplicates = duplicates(request);
        ListOffsetsResponseData response = new ListOffsetsResponseData();
        for (ListOffsetsTopic topic : request.topics()) {
            ListOffsetsTopicResponse answer = new ListOffsetsTopicResponse().setName(topic.name());
            response.topics().add(answer);
            Errors refusal = refusal(context, image, topic.name());
            for (ListOffsetsPartition partition : topic.partitions()) {
                boolean twice = duplicates.contains(new TopicPartition(topic.name(), partition.partitionIndex()));
                answer.partitions()
                        .add(
                                refusal != Errors.NONE || twice
                                        ? failed(partition, twice ? Errors.INVALID_REQUEST : refusal)
                                        : find(
                                                context,
                                                request,
                                                image.topics().topic(topic.name()),
                                                partition,
                                                searches));
            }
            answer.partitions()
                    .forEach(found -> WrongLeader.report(
                            broker, context, found.errorCode(), topic.name(), found.partitionIndex()));
        }
        return response;
    }

    private Errors refusal(RequestContext context, MetadataImage image, String topic) {
        if (!access(broker, context).allows(Operation.DESCRIBE, Resource.topic(topic))) {
            return Errors.TOPIC_AUTHORIZATION_FAILED;
        }
        if (LinkRequests.isLateOffsetSync(context.clientId(), image.topics().topic(topic))) {
            return Errors.POLICY_VIOLATION;
        }
        return Errors.NONE;
    }

    private ListOffsetsPartitionResponse find(
            RequestContext context,
            ListOffsetsRequestData request,
            Optional<TopicImage> topic,
            ListOffsetsPartition partition,
            List<CompletableFuture<?>> searches) {
        if (!isKnown(partition.timestamp(), context.version())) {
            return failed(partition, Errors.UNSUPPORTED_VERSION);
        }
        if (topic.isEmpty()) {
            return failed(partition, Errors.UNKNOWN_TOPIC_OR_PARTITION);
        }
        int index = partition.partitionIndex();
        Lookup found = OffsetQuery.dependsOnEnd(partition.timestamp())
                        && request.replicaId() == ListOffsetsRequest.CONSUMER_REPLICA_ID
                ? replicas.leaderThatKnowsTheEnd(topic.get(), index, partition.currentLeaderEpoch())
                : replicas.leader(topic.get(), index, partition.currentLeaderEpoch());
        if (found instanceof Lookup.Refused refused) {
            return failed(partition, refused.error());
        }
        Lookup.Leader leader = (Lookup.Leader) found;
        OffsetQuery query = OffsetQuery.of(leader.view(), request);
        if (!OffsetQuery.readsDisk(partition.timestamp())) {
            return found(partition, query.find(partition.timestamp()), context.version());
        }
        ListOffsetsPartitionResponse answer = failed(partition, Errors.NONE);
        searches.add(leader.handle()
                .readAheads()
                .lookUp(
                        () -> search(leader, query, partition.timestamp(), storeTimeoutMs(request)),
                        broker.logDirs().reads(leader.handle().directory()))
                .thenCompose(Function.identity())
                .handle((whole, failure) -> overwrite(
                        answer,
                        failure == null
                                ? found(partition, whole, context.version())
                                : failed(partition, searchError(failure)))));
        return answer;
    }

    /** Runs on a thread of the replica's log directory. */
    private static CompletionStage<OffsetQuery.Found> search(
            Lookup.Leader leader, OffsetQuery query, long timestamp, long storeTimeoutMs) {
        OffsetQuery.Found local;
        try {
            local = query.find(timestamp);
        } catch (SuspectBatchException damage) {
            LOG.warn("{}", damage.getMessage());
            leader.handle().work().suspect(damage.offset());
            throw damage;
        } catch (RuntimeException failure) {
            LOG.error(
                    "looking up an offset failed partition={}",
                    leader.handle().id().topicPartition(),
                    failure);
            throw failure;
        }
        PartitionView newest = Objects.requireNonNullElse(leader.handle().view(), leader.view());
        return newest.log()
                .tiered()
                .map(tiered -> query.withTier(timestamp, local, tiered)
                        .toCompletableFuture()
                        .orTimeout(storeTimeoutMs, TimeUnit.MILLISECONDS))
                .orElseGet(() -> CompletableFuture.completedFuture(local));
    }

    private long storeTimeoutMs(ListOffsetsRequestData request) {
        return request.timeoutMs() > 0
                ? request.timeoutMs()
                : broker.settings().get().getLong("remote.list.offsets.request.timeout.ms");
    }

    /** Clients try both again. The node's warnings say what is wrong with the disk or the store. */
    private static Errors searchError(Throwable failure) {
        return failure.getCause() instanceof TimeoutException ? Errors.REQUEST_TIMED_OUT : Errors.KAFKA_STORAGE_ERROR;
    }

    private static ListOffsetsPartitionResponse overwrite(
            ListOffsetsPartitionResponse answer, ListOffsetsPartitionResponse result) {
        return answer.setErrorCode(result.errorCode())
                .setTimestamp(result.timestamp())
                .setOffset(result.offset())
                .setLeaderEpoch(result.leaderEpoch());
    }

    private static boolean isKnown(long timestamp, short version) {
        return timestamp >= 0 || version >= FIRST_VERSION_WITH.getOrDefault(timestamp, Integer.MAX_VALUE);
    }

    private static Set<TopicPartition> duplicates(ListOffsetsRequestData request) {
        Set<TopicPartition> seen = new HashSet<>();
        Set<TopicPartition> twice = new HashSet<>();
        for (ListOffsetsTopic topic : request.topics()) {
            for (ListOffsetsPartition partition : topic.partitions()) {
                TopicPartition named = new TopicPartition(topic.name(), partition.partitionIndex());
                if (!seen.add(named)) {
                    twice.add(named);
                }
            }
        }
        return twice;
    }

    private static ListOffsetsPartitionResponse found(
            ListOffsetsPartition partition, OffsetQuery.Found found, short version) {
        if (found.error() != Errors.NONE) {
            return failed(partition, found.errorIn(version));
        }
        ListOffsetsPartitionResponse answer = new ListOffsetsPartitionResponse()
                .setPartitionIndex(partition.partitionIndex())
                .setTimestamp(found.timestampMs())
                .setOffset(found.offset());
        return version >= FIRST_WITH_LEADER_EPOCH ? answer.setLeaderEpoch(found.leaderEpoch()) : answer;
    }

    private static ListOffsetsPartitionResponse failed(ListOffsetsPartition partition, Errors error) {
        return new ListOffsetsPartitionResponse()
                .setPartitionIndex(partition.partitionIndex())
                .setErrorCode(error.code());
    }
}
