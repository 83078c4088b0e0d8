package io.ottla.protocol.api.records;

import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.partition.AppendReply;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.state.RefusedBatches;
import io.ottla.actors.remote.NodeAddress;
import io.ottla.actors.reply.Reply;
import io.ottla.actors.time.Uptime;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ClientConnection;
import io.ottla.protocol.api.Countdown;
import io.ottla.protocol.api.RequestContext;
import io.ottla.protocol.api.WrongLeader;
import io.ottla.protocol.metrics.TrafficMetrics;
import io.ottla.protocol.partition.LeaderHints;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InvalidMetadataException;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;

/**
 * One produce request in progress. It responds once, when all partitions have replied or the request times out. It
 * keeps the request's buffer until each batch in it is stored or refused.
 *
 * <p>Parts are added by the event loop and completed by any thread.
 */
final class ProduceExchange {
    private static final short ACKS_ALL = -1;
    private static final short ACKS_NONE = 0;

    /**
     * The client's timeout is for the replicas, not for the append. That happens on other threads, so it gets this time even
     * of clients who do not want to wait.
     */
    private static final int LEAST_TIMEOUT_MS = 1_000;

    /** How often a request that waits looks whether its partitions send their clients away. */
    private static final int LOOK_EVERY_MS = 1_000;

    private static final long UNKNOWN = -1L;
    private static final int FIRST_WITH_LEADER_HINTS = 10;

    private static final AppendReply.Refused STALLED = new AppendReply.Refused(
            Errors.KAFKA_STORAGE_ERROR, "the leader's disk does not answer", List.of(), UNKNOWN);

    private final Broker broker;
    private final TrafficMetrics traffic;
    private final RequestContext context;
    private final ProduceRequestData request;
    private final Reply<ProduceResponseData> reply;
    private final List<TopicPart> topics = new ArrayList<>();
    private final AtomicBoolean replied = new AtomicBoolean();
    private final RecordErrorBudget recordErrors = new RecordErrorBudget();
    private final Countdown missing;
    private final Countdown unread;
    private final long deadlineMs;
    private volatile ClientConnection.@Nullable Cancellable timeout;

    ProduceExchange(
            Broker broker,
            TrafficMetrics traffic,
            RequestContext context,
            ProduceRequestData request,
            Reply<ProduceResponseData> reply) {
        this.broker = broker;
        this.traffic = traffic;
        this.context = context;
        this.request = request;
        this.reply = reply;
        this.deadlineMs = Uptime.ms() + Math.max(LEAST_TIMEOUT_MS, request.timeoutMs());
        int partitions = 0;
        for (TopicProduceData topic : request.topicData()) {
            partitions += topic.partitionData().size();
        }
        this.missing = new Countdown(partitions + 1, this::allAnswered);
        this.unread = new Countdown(partitions + 1, context.buffer()::release);
        context.buffer().retain();
    }

    /** Adds a topic of the request. */
    TopicPart addTopic(TopicProduceData topic, String name) {
        TopicPart part = new TopicPart(topic, name);
        topics.add(part);
        return part;
    }

    /** Every part has been added, and completed or sent to its partition. */
    void allSent() {
        if (!replied.get()) {
            lookAgain(LOOK_EVERY_MS);
        }
        unread.came();
        missing.came();
    }

    /** A partition whose disk hangs does not answer, and one that is isolated cannot (safety rules M11, M12). */
    private void look() {
        List<Part> parts =
                topics.stream().flatMap(topic -> topic.parts.stream()).toList();
        parts.forEach(Part::withdrawIfStuck);
        long leftMs = request.acks() == ACKS_ALL ? deadlineMs - Uptime.ms() : LOOK_EVERY_MS;
        if (leftMs <= 0 || parts.stream().anyMatch(Part::isSentAway)) {
            reply();
        }
        if (!replied.get() && context.connection().isOpen()) {
            lookAgain(Math.min(leftMs, LOOK_EVERY_MS));
        } else if (parts.stream().anyMatch(Part::awaitsItsActor)) {
            lookAgain(LOOK_EVERY_MS);
        }
    }

    /** The batches of a client that has gone hold memory too. */
    private void lookAgain(long delayMs) {
        timeout = context.connection().scheduleEvenIfClosed(this::look, delayMs);
    }

    /** The topic of some parts. */
    final class TopicPart {
        private final TopicProduceData topic;
        private final String name;
        private final List<Part> parts = new ArrayList<>();

        TopicPart(TopicProduceData topic, String name) {
            this.topic = topic;
            this.name = name;
        }

        Part add(PartitionProduceData partition) {
            Part part = new Part(name, topic.topicId(), partition);
            parts.add(part);
            return part;
        }
    }

    /** One partition's batch and what became of it. */
    final class Part implements AppendReply.Withdrawable {
        /** Empty if the node does not know the topic's id. */
        private final String topic;

        private final Uuid topicId;
        private final Optional<RefusedBatches.Batch> sequenced;
        private final int partition;
        private final int bytes;
        private final AtomicReference<@Nullable AppendReply> outcome = new AtomicReference<>();
        private final AtomicBoolean claimed = new AtomicBoolean();
        private final AtomicBoolean read = new AtomicBoolean();
        private @Nullable PartitionHandle replica;
        private int stallMark;
        private boolean urgent;
        private volatile @Nullable Consumer<AppendReply> listener;

        Part(String topic, Uuid topicId, PartitionProduceData data) {
            this.topic = topic;
            this.topicId = topicId;
            this.partition = data.index();
            this.bytes = data.records() == null ? 0 : data.records().sizeInBytes();
            this.sequenced = data.records() instanceof MemoryRecords records
                    ? RefusedBatches.Batch.of(records.buffer())
                    : Optional.empty();
        }

        String topic() {
            return topic;
        }

        int partition() {
            return partition;
        }

        /** The {@link Uptime} at which the request times out. */
        long deadlineMs() {
            return deadlineMs;
        }

        /** The batch goes to this replica. Returns false if it is refused instead. */
        boolean goesTo(PartitionHandle target) {
            replica = target;
            stallMark = target.stallMark();
            withdrawIfStuck();
            return !claimed.get();
        }

        /** Its records must not wait for the store. */
        void markUrgent() {
            urgent = true;
            Objects.requireNonNull(replica).markUrgent();
        }

        /** The listener gets the answer, before the client does. */
        void whenAnswered(Consumer<AppendReply> answered) {
            listener = answered;
        }

        @Override
        public boolean claim() {
            withdrawIfStuck();
            return claimed.compareAndSet(false, true);
        }

        @Override
        public void stored() {
            if (read.compareAndSet(false, true)) {

                unread.came();
            }
        }

        /**
         * A batch that waits for a hung disk holds memory that the other disks need. A stall takes all batches that wait, even if it
         * has ended by now, so that none overtakes one of its producer's.
         */
        private void withdrawIfStuck() {
            PartitionHandle target = replica;
            boolean superseded = target != null && target.isSuperseded();
            if (target != null
                    && (superseded || target.wasStalledSince(stallMark))
                    && claimed.compareAndSet(false, true)) {
                complete(superseded ? AppendReply.Refused.of(Errors.NOT_LEADER_OR_FOLLOWER) : STALLED);
            }
        }

        private boolean awaitsItsActor() {
            return outcome.get() == null && !claimed.get();
        }

        private boolean isSentAway() {
            return outcome.get() == null && replica != null && replica.sendsClientsAway();
        }

        @Override
        public void complete(AppendReply answer) {
            if (answer instanceof AppendReply.Refused refused
                    && refused.error().exception() instanceof InvalidMetadataException) {
                sequenced.ifPresent(this::noteRefusal);
            }
            if (urgent && answer instanceof AppendReply.Accepted accepted) {
                Objects.requireNonNull(replica).markUrgentBelow(accepted.lastOffset() + 1);
            }
            claimed.set(true);
            if (outcome.compareAndSet(null, recordErrors.within(answer))) {
                count(answer);
                stored();
                missing.came();
            }
        }

        /** The producer will send the batch again. Its next one must not get into a log first, even into one that is yet to be created. */
        private void noteRefusal(RefusedBatches.Batch batch) {
            RefusedBatches refused = broker.partitions().refusedBatches();
            if (topic.isEmpty()) {
                refused.withdrawn(topicId, partition, batch, Uptime.ms());
            } else {
                refused.withdrawn(new TopicPartition(topic, partition), batch, Uptime.ms());
            }
        }

        private void count(AppendReply answer) {
            Consumer<AppendReply> told = listener;
            if (told != null) {
                told.accept(answer);
            }
            if (answer instanceof AppendReply.Accepted accepted) {
                traffic.produced(topic, accepted.lastOffset() - accepted.baseOffset() + 1, bytes);
            } else if (answer instanceof AppendReply.Refused refused
                    && broker.metadata().image().topics().topic(topic).isPresent()) {
                traffic.produceRefused(topic, refused.error(), bytes);
            }
        }

        private AppendReply outcomeByNow() {
            AppendReply answer = outcome.get();
            return answer != null
                    ? answer
                    : AppendReply.Refused.of(isSentAway() ? Errors.NOT_LEADER_OR_FOLLOWER : Errors.REQUEST_TIMED_OUT);
        }
    }

    private void allAnswered() {
        ClientConnection.Cancellable scheduled = timeout;
        if (scheduled != null) {
            scheduled.cancel();
        }
        reply();
    }

    private void reply() {
        if (replied.compareAndSet(false, true)) {
            if (request.acks() == ACKS_NONE && anyRefused()) {
                context.connection().closeAfterReplies();
            }
            reply.complete(response());
        }
    }

    private boolean anyRefused() {
        return topics.stream()
                .flatMap(topic -> topic.parts.stream())
                .anyMatch(part -> part.outcomeByNow() instanceof AppendReply.Refused);
    }

    private ProduceResponseData response() {
        LeaderHints hints = new LeaderHints(broker.metadata().image(), context.version() >= FIRST_WITH_LEADER_HINTS);
        ProduceResponseData response = new ProduceResponseData();
        for (TopicPart topic : topics) {
            TopicProduceResponse answer =
                    new TopicProduceResponse().setName(topic.topic.name()).setTopicId(topic.topic.topicId());
            topic.parts.forEach(part -> {
                PartitionProduceResponse partition = response(part, hints);
                traffic.produceErrors().add(partition.errorCode());
                WrongLeader.report(broker, context, partition.errorCode(), part.topic, part.partition);
                answer.partitionResponses().add(partition);
            });
            response.responses().add(answer);
        }
        hints.forEachBroker(context.caller(), hinted -> response.nodeEndpoints().add(endpoint(hinted)));
        return response;
    }

    private static PartitionProduceResponse response(Part part, LeaderHints hints) {
        PartitionProduceResponse response = new PartitionProduceResponse().setIndex(part.partition);
        AppendReply outcome = part.outcomeByNow();
        if (outcome instanceof AppendReply.Accepted accepted) {
            return response.setBaseOffset(accepted.baseOffset())
                    .setLogAppendTimeMs(accepted.logAppendTimeMs())
                    .setLogStartOffset(accepted.logStartOffset());
        }
        if (outcome instanceof AppendReply.Repeated repeated) {
            return response.setErrorCode(Errors.DUPLICATE_SEQUENCE_NUMBER.code())
                    .setBaseOffset(UNKNOWN)
                    .setLogStartOffset(repeated.logStartOffset());
        }
        return refuse(response, part, (AppendReply.Refused) outcome, hints);
    }

    private static PartitionProduceResponse refuse(
            PartitionProduceResponse response, Part part, AppendReply.Refused refused, LeaderHints hints) {
        hints.hint(refused.error(), part.topic, part.partition)
                .ifPresent(leader ->
                        response.currentLeader().setLeaderId(leader.leader()).setLeaderEpoch(leader.leaderEpoch()));
        refused.recordErrors()
                .forEach(record -> response.recordErrors()
                        .add(new ProduceResponseData.BatchIndexAndErrorMessage()
                                .setBatchIndex(record.batchIndex())
                                .setBatchIndexErrorMessage(record.message())));
        return response.setErrorCode(refused.error().code())
                .setErrorMessage(refused.message().isEmpty() ? null : refused.message())
                .setBaseOffset(UNKNOWN)
                .setLogStartOffset(tellsLogStart(refused.error()) ? refused.logStartOffset() : UNKNOWN);
    }

    /** As Kafka does: a batch that was refused before the log was asked says nothing about the log. */
    private static boolean tellsLogStart(Errors error) {
        return switch (error) {
            case MESSAGE_TOO_LARGE, RECORD_LIST_TOO_LARGE, CORRUPT_MESSAGE, KAFKA_STORAGE_ERROR -> false;
            default -> true;
        };
    }

    private ProduceResponseData.NodeEndpoint endpoint(BrokerImage hinted) {
        NodeAddress address = hinted.address(context.caller().listener());
        return new ProduceResponseData.NodeEndpoint()
                .setNodeId(hinted.id())
                .setHost(address.host())
                .setPort(address.port())
                .setRack(hinted.rack().orElse(null));
    }
}
