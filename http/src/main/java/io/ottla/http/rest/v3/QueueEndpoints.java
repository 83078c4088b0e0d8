package io.ottla.http.rest.v3;

import akka.NotUsed;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.headers.CacheControl;
import akka.http.javadsl.model.headers.CacheDirectives;
import akka.http.javadsl.model.headers.RawHeader;
import akka.japi.Pair;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.http.rest.format.ChosenFormats;
import io.ottla.http.rest.format.SchemaFormats;
import io.ottla.http.rest.queue.Acknowledgements;
import io.ottla.http.rest.queue.Acknowledgements.ReceiptVerdict;
import io.ottla.http.rest.queue.QueueErrors;
import io.ottla.http.rest.queue.QueueId;
import io.ottla.http.rest.queue.QueueStreams;
import io.ottla.http.rest.queue.Queues;
import io.ottla.http.rest.queue.Worker;
import io.ottla.http.rest.stream.Rendering;
import io.ottla.http.rest.stream.StreamAnswer;
import io.ottla.web.Delivery;
import io.ottla.web.Json;
import io.ottla.web.endpoint.AclResource;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.endpoint.Handler;
import io.ottla.web.endpoint.HttpError;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.acl.AclOperation;

/** A topic as a work queue: workers lease its records on any node, and acknowledge them by their receipts on any node. */
record QueueEndpoints(
        ClusterAccess cluster,
        Queues queues,
        Acknowledgements acknowledgements,
        QueueStreams streams,
        SchemaFormats schemas) {
    static final String GROUP = "/v3/clusters/{cluster_id}/share-groups/{share_group_id}";
    private static final String KIND = "KafkaLeasedRecord";
    private static final String STREAM_ID = "Ottla-Stream-Id";
    private static final String DRAINED = "{\"drained\":true}";
    private static final long DEFAULT_WAIT_MS = 20_000;
    private static final long MAX_WAIT_MS = 50_000;
    private static final int MAX_RECORDS = 500;
    private static final int MAX_ACKNOWLEDGEMENTS = 1_000;
    private static final int MAX_NAME_CHARS = 8_000;

    List<Endpoint> endpoints() {
        List<Endpoint> all = new ArrayList<>();
        all.add(new QueueDescription(cluster, queues.descriptions()).endpoint());
        all.add(Endpoint.get(
                        GROUP + "/topics/{topic_name}/records",
                        "Lease records of a queue, once or as a stream",
                        onceStarted(cluster.in(this::lease)))
                .asking(
                        "timeout_ms",
                        "max_records",
                        Verdicts.LEASE_MS,
                        "limit",
                        "key_format",
                        "value_format",
                        StreamAnswer.NOTICES)
                .answering("KafkaLeasedRecordList"));
        all.add(Endpoint.post(
                        GROUP + "/acknowledgements",
                        "Accept, release, reject or renew leased records",
                        onceStarted(cluster.writing(this::acknowledgeAll)))
                .taking("ReceiptsRequest")
                .answering("KafkaReceiptOutcomeList"));
        all.add(Endpoint.post(
                        GROUP + "/streams/{stream_id}/drain",
                        "Stop the new records of a stream",
                        onceStarted(cluster.in(this::drain)))
                .answering("KafkaReceiptOutcome"));
        for (AcknowledgeType type : Verdicts.TYPES) {
            String verb = type.name().toLowerCase(Locale.ROOT);
            all.add(Endpoint.post(
                            GROUP + "/receipts/{receipt}/" + verb,
                            type.name().charAt(0) + verb.substring(1) + " one leased record",
                            onceStarted(cluster.in((call, links) -> acknowledgeOne(call, links, type))))
                    .asking(Verdicts.takenBy(type).toArray(String[]::new))
                    .answering("KafkaReceiptOutcome"));
        }
        return all;
    }

    /** A call that waited for the node's start could outlast its lease. The worker should go to another node instead. */
    private Handler onceStarted(Handler handler) {
        return call -> {
            if (cluster.kafka().settings().isStarting().getAsBoolean()) {
                throw QueueErrors.starting();
            }
            return handler.handle(call);
        };
    }

    private CompletionStage<HttpResponse> drain(Call call, Links links) {
        String group = call.parameter("share_group_id");
        String id = call.parameter("stream_id");
        String path = new Links("", links.clusterId()).url("share-groups", group, "streams", id, "drain");
        return streams.drain(call, group, id, path)
                .thenApply(done -> Json.response(200, Json.object().put("error_code", Acknowledgements.TAKEN)));
    }

    private CompletionStage<HttpResponse> lease(Call call, Links links) {
        QueueId queue = new QueueId(call.caller(), call.parameter("share_group_id"), call.parameter("topic_name"));
        ChosenFormats format = ChosenFormats.of(call, schemas);
        long waitMs = GroupMembers.bounded(call, "timeout_ms", DEFAULT_WAIT_MS, 0, MAX_WAIT_MS);
        int maxRecords = (int) GroupMembers.bounded(call, "max_records", 1, 1, MAX_RECORDS);
        long limit = StreamAnswer.limit(call);
        OptionalInt leaseMs = Verdicts.leaseMs(call);
        check(call, queue);
        if (call.exchange().isHead()) {
            return CompletableFuture.completedFuture(Json.empty(200));
        }
        // A long poll takes a stream's place, so that waiting workers cannot lock out acknowledgements and producers.
        call.reserveStream();
        Delivery delivery = call.exchange().delivery();
        Worker worker = queues.worker(queue, maxRecords, leaseMs, delivery::isClientGone);
        delivery.finished().whenComplete((state, failure) -> worker.close());
        Executor elsewhere = call.system().executionContext();
        if (StreamAnswer.isWanted(call)) {
            String id = streams.open(worker, delivery.finished());
            return queues.join(worker)
                    .thenApplyAsync(
                            joined -> StreamAnswer.ofQueue(
                                            call,
                                            cluster.readMemory(),
                                            id,
                                            format,
                                            records(worker, limit),
                                            new StreamAnswer.Dialogue(
                                                    text -> onSocket(call, links, worker, text),
                                                    () -> worker.isDraining()
                                                            ? Optional.of(DRAINED)
                                                            : Optional.empty()))
                                    .addHeader(RawHeader.create(STREAM_ID, id)),
                            elsewhere);
        }
        String self = links.url("share-groups", queue.group(), "topics", queue.topic(), "records");
        return queues.lease(worker, (int) Math.min(maxRecords, limit), waitMs)
                .thenComposeAsync(
                        records -> Rendering.of(
                                call,
                                format,
                                () -> (records.isEmpty()
                                                ? nothing(self, worker)
                                                : RecordPage.response(KIND, self, format, records))
                                        .addHeader(CacheControl.create(CacheDirectives.NO_STORE))),
                        elsewhere);
    }

    private static HttpResponse nothing(String self, Worker worker) {
        return Json.response(
                200,
                Resources.list(KIND, self, List.of())
                        .put("empty_reason", worker.emptiness().label()));
    }

    /** Takes a verdict, or the wish to drain. Other messages get no answer, because clients send them to keep a socket open. */
    private CompletionStage<Optional<String>> onSocket(Call call, Links links, Worker worker, String text) {
        JsonNode entry = Json.parse(ByteString.fromString(text)).orElseGet(Json::object);
        if (!text.contains("receipt")) {
            if (entry.path("type").asText().equalsIgnoreCase("DRAIN")) {
                queues.drain(worker);
            }
            return CompletableFuture.completedFuture(Optional.empty());
        }
        CompletionStage<ObjectNode> outcome;
        try {
            outcome = send(call, links, List.of(Verdicts.of(entry))).thenApply(outcomes -> outcomes.get(0));
        } catch (HttpError malformed) {
            outcome = CompletableFuture.completedFuture(Acknowledgements.refused(malformed));
        }
        return outcome.thenApply(answer -> Optional.of(
                answer.put("receipt", entry.path("receipt").asText()).toString()));
    }

    private static void check(Call call, QueueId queue) {
        if (call.exchange().isCrossSite()) {
            throw HttpError.of(
                    403, "Pages of other sites may not lease records; add the site to ottla.http.cors.origins");
        }
        if (Math.max(queue.group().length(), queue.topic().length()) > MAX_NAME_CHARS) {
            throw HttpError.of(400, "The name of the group or of the topic is too long");
        }
        call.rights().require(AclOperation.READ, AclResource.group(queue.group()));
        call.rights().require(AclOperation.READ, AclResource.topic(queue.topic()));
    }

    private Source<List<ConsumerRecord<byte[], byte[]>>, NotUsed> records(Worker worker, long limit) {
        return Source.<Long, List<ConsumerRecord<byte[], byte[]>>>unfoldAsync(
                        limit,
                        left -> left == 0 || worker.hasStopped()
                                ? CompletableFuture.completedFuture(Optional.empty())
                                : queues.lease(worker, (int) Math.min(left, MAX_RECORDS), DEFAULT_WAIT_MS)
                                        .thenApply(records -> Optional.of(Pair.create(left - records.size(), records))))
                .filter(records -> !records.isEmpty());
    }

    private CompletionStage<HttpResponse> acknowledgeOne(Call call, Links links, AcknowledgeType type) {
        return call.body()
                .thenCompose(bytes -> send(
                        call,
                        links,
                        List.of(Verdicts.of(call, type, Json.parse(bytes).orElseGet(Json::object)))))
                .thenApply(outcomes -> {
                    ObjectNode outcome = outcomes.get(0);
                    if (outcome.has("message")) {
                        throw HttpError.coded(
                                outcome.path("error_code").asInt(),
                                outcome.path("message").asText());
                    }
                    return Json.response(200, outcome);
                });
    }

    private CompletionStage<HttpResponse> acknowledgeAll(Call call, Links links, JsonNode body) {
        List<ReceiptVerdict> all = new ArrayList<>();
        for (JsonNode entry : Fields.requiredList(body, "acknowledgements")) {
            all.add(Verdicts.of(entry));
        }
        if (all.size() > MAX_ACKNOWLEDGEMENTS) {
            throw Fields.mustBe("acknowledgements", "a list of at most " + MAX_ACKNOWLEDGEMENTS);
        }
        return send(call, links, all)
                .thenApply(outcomes ->
                        Json.response(200, Resources.list("KafkaReceiptOutcome", listUrl(call, links), outcomes)));
    }

    private CompletionStage<List<ObjectNode>> send(Call call, Links links, List<ReceiptVerdict> all) {
        return acknowledgements.send(
                call, call.parameter("share_group_id"), listUrl(call, new Links("", links.clusterId())), all);
    }

    private static String listUrl(Call call, Links links) {
        return links.url("share-groups", call.parameter("share_group_id"), "acknowledgements");
    }
}
