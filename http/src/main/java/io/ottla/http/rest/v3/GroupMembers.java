package io.ottla.http.rest.v3;

import akka.NotUsed;
import akka.http.javadsl.model.HttpCharsets;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.Query;
import akka.http.javadsl.model.headers.Location;
import akka.japi.Pair;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.http.rest.format.ChosenFormats;
import io.ottla.http.rest.format.SchemaFormats;
import io.ottla.http.rest.member.MemberConsumer;
import io.ottla.http.rest.member.MemberRights;
import io.ottla.http.rest.member.MemberService;
import io.ottla.http.rest.member.Receipt;
import io.ottla.http.rest.member.state.Interest;
import io.ottla.http.rest.member.state.MemberDescriptor;
import io.ottla.http.rest.member.state.MemberId;
import io.ottla.http.rest.stream.StreamAnswer;
import io.ottla.web.Json;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.endpoint.Handler;
import io.ottla.web.endpoint.HttpError;
import io.ottla.web.endpoint.RequestText;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;

/**
 * Creates, reads, streams, commits and deletes consumer group members through any node. Uncommitted records are
 * redelivered when the member's owner node is lost.
 */
record GroupMembers(ClusterAccess cluster, MemberService members, SchemaFormats schemas) {
    private static final String MEMBERS = "/v3/clusters/{cluster_id}/consumer-groups/{consumer_group_id}/members";
    private static final String MEMBER = MEMBERS + "/{member_name}";
    private static final String RECEIVED = "received";
    private static final long DEFAULT_WAIT_MILLIS = 1_000;
    private static final long MAX_WAIT_MILLIS = 50_000;
    private static final long DEFAULT_RECORDS = 500;
    private static final long MAX_RECORDS = 10_000;
    private static final long MAX_BYTES = 16 << 20;
    private static final int STEP_RECORDS = 500;
    private static final long CHUNK_BYTES = 64 << 10;
    /** Short, because commits wait for it. */
    private static final Duration STREAM_WAIT = Duration.ofMillis(200);

    List<Endpoint> endpoints() {
        return List.of(
                Endpoint.post(MEMBERS, "Create a member of a group", cluster.writing(this::create))
                        .taking("CreateGroupMemberRequest")
                        .with(201)
                        .answering("KafkaGroupMember"),
                Endpoint.delete(
                                MEMBER,
                                "End a member",
                                cluster.in((call, links) -> members.delete(
                                        call, id(call), consumer -> confirm(call, consumer), () -> Json.empty(204))))
                        .asking(RECEIVED)
                        .with(204),
                Endpoint.get(MEMBER + "/records", "Read on, once or as a stream", reading())
                        .asking(
                                "timeout_ms",
                                "max_records",
                                "max_bytes",
                                "limit",
                                "key_format",
                                "value_format",
                                RECEIVED)
                        .answering("KafkaRecordList"),
                Endpoint.post(
                                MEMBER + "/offsets",
                                "Commit what was given out, or these offsets to be read next",
                                committing())
                        .asking(RECEIVED, "last_event_id")
                        .taking("CommitRequest")
                        .with(204));
    }

    private CompletionStage<HttpResponse> create(Call call, Links links, JsonNode body) {
        MemberId id = new MemberId(
                call.parameter("consumer_group_id"),
                Fields.text(body, "member_name")
                        .filter(name -> !name.isBlank())
                        .orElseGet(() -> "member-" + UUID.randomUUID()));
        return members.create(call, id, GroupMemberRequest.settings(body), GroupMemberRequest.interest(body))
                .thenApply(created -> {
                    ObjectNode resource = resource(links, created);
                    return Json.response(201, resource)
                            .addHeader(Location.create(
                                    resource.at("/metadata/self").asText()));
                });
    }

    private Handler reading() {
        return cluster.in((call, links) -> {
            ChosenFormats format = ChosenFormats.of(call, schemas);
            long arrivedNanos = System.nanoTime();
            return members.read(call, id(call), MemberConsumer.class, (consumer, receipt) -> {
                consumer.nextReadArrivedAt(arrivedNanos);
                confirm(call, consumer);
                return StreamAnswer.isWanted(call)
                        ? stream(call, format, consumer, receipt)
                        : page(call, links, format, consumer, receipt);
            });
        });
    }

    private Handler committing() {
        return cluster.in((call, links) -> call.body()
                .thenCompose(bytes -> members.at(call, id(call), bytes, consumer -> {
                    confirm(call, consumer);
                    commit(call, consumer, bytes);
                    return CompletableFuture.completedFuture(Json.empty(204));
                })));
    }

    private static void confirm(Call call, MemberConsumer consumer) {
        call.query(RECEIVED).ifPresent(consumer::received);
    }

    /** The URL of the next read. It has this call's query, and confirms this token. */
    private static String nextRead(Call call, String recordsUrl, String token) {
        Map<String, String> query =
                new TreeMap<>(call.request().getUri().query().toMap());
        query.put(RECEIVED, token);
        return recordsUrl + "?" + Query.create(query).render(HttpCharsets.UTF_8);
    }

    /** Starts with the first uncommitted record. Ends with the next read of the member, or when the member moves. */
    private HttpResponse stream(Call call, ChosenFormats format, MemberConsumer consumer, Receipt receipt) {
        Function<MemberConsumer, Optional<List<ConsumerRecord<byte[], byte[]>>>> step =
                member -> member.readOn(receipt, STREAM_WAIT, STEP_RECORDS, CHUNK_BYTES);
        Source<List<ConsumerRecord<byte[], byte[]>>, NotUsed> records = Source.unfoldAsync(
                id(call),
                id -> members.readHere(call, id, MemberConsumer.class, step)
                        .thenApply(read -> read.flatMap(next -> next).map(some -> Pair.create(id, some))));
        boolean autoCommit = consumer.descriptor().settings().autoCommit();
        HttpResponse response = StreamAnswer.of(
                call,
                cluster.readMemory(),
                new MemberPositions(call, consumer::topicId),
                format,
                records.filter(some -> !some.isEmpty()));
        consumer.beginStream(
                receipt, StreamAnswer.limit(call), autoCommit ? MemberPositions.receivedBy(call) : Optional.empty());
        return response;
    }

    private static HttpResponse page(
            Call call, Links links, ChosenFormats format, MemberConsumer consumer, Receipt receipt) {
        long wait = bounded(call, "timeout_ms", DEFAULT_WAIT_MILLIS, 0, MAX_WAIT_MILLIS);
        List<ConsumerRecord<byte[], byte[]>> records = consumer.read(
                receipt,
                Duration.ofMillis(wait),
                (int) bounded(call, "max_records", DEFAULT_RECORDS, 1, MAX_RECORDS),
                bounded(call, "max_bytes", MAX_BYTES, 1, MAX_BYTES));
        try {
            String self = recordsUrl(links, id(call));
            ObjectNode list = Resources.list("KafkaRecord", self, List.of());
            list.withObjectProperty("metadata")
                    .put("next", nextRead(call, self, consumer.token()))
                    .put("token", consumer.token());
            return RecordPage.response(list, format, records);
        } catch (RuntimeException failure) {
            consumer.takeBack(records);
            throw failure;
        }
    }

    private static void commit(Call call, MemberConsumer consumer, ByteString bytes) {
        JsonNode body = bytes.isEmpty()
                ? Json.object()
                : RequestText.json(bytes).orElseThrow(() -> HttpError.of(400, "The request body is not valid JSON"));
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        for (JsonNode entry : Fields.list(body, "offsets")) {
            offsets.put(
                    new TopicPartition(
                            Fields.requiredText(entry, "topic_name"),
                            Fields.number(entry, "partition_id").orElseThrow(() -> Fields.missing("partition_id"))),
                    new OffsetAndMetadata(Fields.offset(entry)));
        }
        if (!offsets.isEmpty()) {
            MemberRights.require(call.rights(), consumer.descriptor(), AclOperation.READ, offsets.keySet());
            consumer.commit(offsets);
        } else {
            MemberPositions.receivedBy(call).ifPresentOrElse(consumer::commitUpTo, consumer::commitDelivered);
        }
    }

    private static ObjectNode resource(Links links, MemberDescriptor member) {
        MemberId id = member.id();
        ObjectNode resource = Resources.resource(
                "KafkaGroupMember",
                links.url("consumer-groups", id.group(), "members", id.name()),
                links.crn("consumer-group", id.group(), "member", id.name()));
        resource.put("cluster_id", links.clusterId())
                .put("consumer_group_id", id.group())
                .put("member_name", id.name());
        if (member.interest() instanceof Interest.Topics wanted) {
            wanted.topics().forEach(resource.putArray("topics")::add);
        } else if (member.interest() instanceof Interest.Matching wanted) {
            resource.put("topic_pattern", wanted.pattern());
        }
        Resources.relate(resource, "records", recordsUrl(links, id));
        Resources.relate(
                resource, "offsets", links.url("consumer-groups", id.group(), "members", id.name(), "offsets"));
        return resource;
    }

    private static String recordsUrl(Links links, MemberId id) {
        return links.url("consumer-groups", id.group(), "members", id.name(), "records");
    }

    private static MemberId id(Call call) {
        return new MemberId(call.parameter("consumer_group_id"), call.parameter("member_name"));
    }

    /** A number of the query, not below the least and not above the most. */
    static long bounded(Call call, String parameter, long otherwise, long least, long most) {
        return Math.max(least, Math.min(most, call.queryNumber(parameter).orElse(otherwise)));
    }
}
