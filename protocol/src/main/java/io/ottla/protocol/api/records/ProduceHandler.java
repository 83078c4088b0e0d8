package io.ottla.protocol.api.records;

import io.ottla.actors.access.Access;
import io.ottla.actors.access.Operation;
import io.ottla.actors.access.Resource;
import io.ottla.actors.marker.TransactionalProducer;
import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.partition.AppendReply;
import io.ottla.actors.partition.Partition;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.state.TransactionCheck;
import io.ottla.actors.reply.Reply;
import io.ottla.limits.conventions.ContractSettings;
import io.ottla.limits.conventions.OwnField;
import io.ottla.limits.conventions.ScheduledTopic;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ApiHandler;
import io.ottla.protocol.api.ApiVersionRange;
import io.ottla.protocol.api.RequestContext;
import io.ottla.protocol.api.transaction.TransactionChecks;
import io.ottla.protocol.metrics.TrafficMetrics;
import io.ottla.protocol.outbound.ShareTags;
import io.ottla.protocol.partition.Replicas;
import io.ottla.storage.append.AppendOrigin;
import io.ottla.storage.append.AppendResult;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.ProduceRequest;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles Produce. It sends one append to each partition's actor and responds when all have replied.
 *
 * <p>Versions 0 to 2 are listed but refused before they come here: librdkafka sends gzip, snappy and lz4 batches
 * uncompressed to a broker that does not list version 0 (KAFKA-18659).
 */
final class ProduceHandler implements ApiHandler<ProduceRequestData, ProduceResponseData> {
    private static final Logger LOG = LoggerFactory.getLogger(ProduceHandler.class);
    private static final ApiVersionRange VERSIONS = ApiVersionRange.of(ApiKeys.PRODUCE, 0, 13);

    /** The client id under which Kafka's own tools write to internal topics. */
    private static final String ADMIN_CLIENT_ID = "__admin_client";

    private static final short FIRST_BY_TOPIC_ID = 13;
    private static final short ABORTABLE_SINCE = 11;

    /** Since then a batch adds its partition to its transaction (KIP-890). */
    private static final short ADDS_SINCE = 12;

    private static final int ANY_LEADER_EPOCH = -1;

    private final Broker broker;
    private final TrafficMetrics traffic;
    private final Replicas replicas;
    private final TransactionChecks checks;
    private final Contracts contracts;
    private final UrgentRecords urgent;

    ProduceHandler(Broker broker, TrafficMetrics traffic, Contracts contracts) {
        this.contracts = contracts;
        this.broker = broker;
        this.traffic = traffic;
        this.replicas = new Replicas(broker.partitions());
        this.checks = new TransactionChecks(broker);
        this.urgent = new UrgentRecords(broker);
    }

    @Override
    public ApiVersionRange versions() {
        return VERSIONS;
    }

    @Override
    public void handle(RequestContext context, ProduceRequestData request, Reply<ProduceResponseData> reply) {
        MetadataImage image = broker.metadata().image();
        Access access = access(broker, context);
        Errors refusal = refusalOfAll(access, request);
        ProduceExchange exchange = new ProduceExchange(broker, traffic, context, request, reply);
        UrgentRecords.Request appends = urgent.begin(context.connection(), image, request.acks());
        for (TopicProduceData topic : request.topicData()) {
            Optional<String> name = nameOf(image, context.version(), topic);
            ProduceExchange.TopicPart part = exchange.addTopic(topic, name.orElse(""));
            for (PartitionProduceData partition : topic.partitionData()) {
                ProduceExchange.Part target = part.add(partition);
                if (refusal != Errors.NONE) {
                    target.complete(AppendReply.Refused.of(refusal));
                } else if (name.isEmpty()) {
                    target.complete(AppendReply.Refused.of(Errors.UNKNOWN_TOPIC_ID));
                } else if (!access.allows(Operation.WRITE, Resource.topic(name.get()))) {
                    target.complete(AppendReply.Refused.of(Errors.TOPIC_AUTHORIZATION_FAILED));
                } else if (request.acks() < -1 || request.acks() > 1) {
                    target.complete(AppendReply.Refused.of(Errors.INVALID_REQUIRED_ACKS));
                } else {
                    tryToAppend(context, request, image, target, partition.records(), appends);
                }
            }
        }
        appends.end();
        exchange.allSent();
    }

    private static Optional<String> nameOf(MetadataImage image, short version, TopicProduceData topic) {
        return version >= FIRST_BY_TOPIC_ID ? image.topics().name(topic.topicId()) : Optional.of(topic.name());
    }

    private static Errors refusalOfAll(Access access, ProduceRequestData request) {
        if (!hasTransactionalRecords(request)) {
            return Errors.NONE;
        }
        String id = request.transactionalId();
        boolean allowed = id != null && access.allows(Operation.WRITE, Resource.transactionalId(id));
        return allowed ? Errors.NONE : Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
    }

    /** What goes wrong with one partition is told of that one: others may be written already, and must not be sent again. */
    private void tryToAppend(
            RequestContext context,
            ProduceRequestData request,
            MetadataImage image,
            ProduceExchange.Part target,
            BaseRecords records,
            UrgentRecords.Request appends) {
        try {
            append(context, request, image, target, records, appends);
        } catch (RuntimeException failure) {
            LOG.error(
                    "appending failed partition={}-{} connection={}",
                    target.topic(),
                    target.partition(),
                    context.connection().id(),
                    failure);
            target.complete(AppendReply.Refused.of(Errors.UNKNOWN_SERVER_ERROR));
        }
    }

    private void append(
            RequestContext context,
            ProduceRequestData request,
            MetadataImage image,
            ProduceExchange.Part target,
            BaseRecords records,
            UrgentRecords.Request appends) {
        Optional<TopicImage> topic = image.topics().topic(target.topic());
        if (topic.flatMap(known -> known.partition(target.partition())).isEmpty()) {
            target.complete(AppendReply.Refused.of(Errors.UNKNOWN_TOPIC_OR_PARTITION));
            return;
        }
        if (Topic.isInternal(target.topic()) && !context.clientId().equals(ADMIN_CLIENT_ID)) {
            target.complete(AppendReply.Refused.of(Errors.INVALID_TOPIC_EXCEPTION));
            return;
        }
        Optional<AppendReply> invalid = validate(context.version(), records);
        Optional<PartitionHandle> handle = topic.flatMap(known -> replicas.find(known, target.partition()));
        if (invalid.isPresent()) {
            target.complete(invalid.get());
        } else if (handle.isEmpty() || handle.get().sendsClientsAway()) {
            target.complete(AppendReply.Refused.of(Errors.NOT_LEADER_OR_FOLLOWER));
        } else if (target.goesTo(handle.get())) {
            appends.add(handle.get(), target);
            MemoryRecords batches = (MemoryRecords) records;
            TransactionCheck check =
                    startsTransactional(batches) ? check(context.version(), request, target, batches) : null;
            Map<String, String> settings = image.config(ConfigResource.topic(target.topic()));
            boolean bound = ContractSettings.isOn(settings);
            boolean unchecked = target.topic().equals(ScheduledTopic.NAME)
                    ? context.clientId().equals(ScheduledTopic.MOVER) && isNode(context)
                    : (!bound && !contracts.holds(context.connection(), target.topic()))
                            || hasDeadLetters(context, request);
            if (unchecked) {
                handle.get().tell(command(request, target, batches, check, null));
                return;
            }
            TopicPartition partition = new TopicPartition(target.topic(), target.partition());
            // The exchange gives the buffer up when it withdraws the batch, which a check may be reading.
            context.buffer().retain();
            contracts.check(
                    new Contracts.Batch(
                            context,
                            partition,
                            bound ? settings : Map.of(),
                            batches,
                            request.acks() != 0,
                            target.deadlineMs()),
                    verdict -> {
                        context.buffer().release();
                        target.whenAnswered(verdict.answered());
                        MemoryRecords stored = Objects.requireNonNullElse(verdict.stored(), batches);
                        handle.get().tell(command(request, target, stored, check, verdict.objection()));
                    });
        }
    }

    /** Whether another node sends a queue's dead letters. They are copies of records that may be wrong. */
    private boolean hasDeadLetters(RequestContext context, ProduceRequestData request) {
        return OwnField.of(request, 1)
                        .filter(field -> field.get() == ShareTags.DEAD_LETTERS)
                        .isPresent()
                && isNode(context);
    }

    private boolean isNode(RequestContext context) {
        return context.caller().node() || access(broker, context).allows(Operation.CLUSTER_ACTION, Resource.CLUSTER);
    }

    private static Partition.Append command(
            ProduceRequestData request,
            ProduceExchange.Part target,
            MemoryRecords batches,
            @Nullable TransactionCheck check,
            AppendResult.@Nullable Rejected objection) {
        return new Partition.Append(
                batches,
                request.acks(),
                AppendOrigin.CLIENT,
                ANY_LEADER_EPOCH,
                check,
                target.deadlineMs(),
                objection,
                target);
    }

    private TransactionCheck check(
            short version, ProduceRequestData request, ProduceExchange.Part target, MemoryRecords records) {
        RecordBatch first = records.firstBatch();
        return checks.check(
                request.transactionalId(),
                new TransactionalProducer(first.producerId(), first.producerEpoch()),
                new TopicPartition(target.topic(), target.partition()),
                version >= ADDS_SINCE,
                version >= ABORTABLE_SINCE);
    }

    /** The rules that depend on the version of the request; everything else about a batch is the log's to check. */
    private static Optional<AppendReply> validate(short version, BaseRecords records) {
        try {
            ProduceRequest.validateRecords(version, records == null ? MemoryRecords.EMPTY : records);
            return Optional.empty();
        } catch (ApiException invalid) {
            String message = invalid.getMessage() == null ? "" : invalid.getMessage();
            return Optional.of(new AppendReply.Refused(Errors.forException(invalid), message, List.of(), -1L));
        } catch (IllegalArgumentException unknownCompression) {
            // The log refuses it in every version alike.
            return Optional.empty();
        }
    }

    private static boolean hasTransactionalRecords(ProduceRequestData request) {
        for (TopicProduceData topic : request.topicData()) {
            for (PartitionProduceData partition : topic.partitionData()) {
                if (partition.records() instanceof MemoryRecords records && startsTransactional(records)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Whether there is a transactional producer to ask about; a batch too short to name one is refused by its partition. */
    private static boolean startsTransactional(MemoryRecords records) {
        try {
            RecordBatch first = records.firstBatch();
            return first != null
                    && first.sizeInBytes() >= DefaultRecordBatch.RECORD_BATCH_OVERHEAD
                    && first.isTransactional();
        } catch (ApiException corrupt) {
            // Its partition is refused for that, in words of its own.
            return false;
        }
    }
}
