package io.ottla.http.rest.v3;

import akka.http.javadsl.model.AttributeKeys;
import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.ws.Message;
import akka.http.javadsl.model.ws.TextMessage;
import akka.http.javadsl.model.ws.WebSocketUpgrade;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.http.rest.format.SchemaFormats;
import io.ottla.http.rest.kafka.RecordSender;
import io.ottla.http.rest.settings.RestSettings;
import io.ottla.web.EndlessBody;
import io.ottla.web.Exchange;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.endpoint.HttpError;
import io.ottla.web.endpoint.StreamGuard;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Producing: any number of records over one request, or a few with one answer. */
final class ProduceEndpoints {
    private static final String RECORDS = "/v3/clusters/{cluster_id}/topics/{topic_name}/records";

    private final ClusterAccess cluster;
    private final Function<Call, ProduceFlow> flow;
    private final Function<Call, ProduceBatch> batch;

    ProduceEndpoints(
            ClusterAccess cluster,
            RecordSender sender,
            SchemaFormats schemas,
            RestSettings settings,
            ProduceThrottle throttle) {
        this.cluster = cluster;
        Function<Call, RecordProducer> producer = call -> new RecordProducer(
                sender, new DataParts(schemas.askedBy(call), SchemaFormats.isStrict(call)), throttle);
        this.flow = call -> new ProduceFlow(producer.apply(call), settings.longestProduce());
        this.batch = producer.andThen(ProduceBatch::new);
    }

    List<Endpoint> endpoints() {
        return List.of(
                Endpoint.post(
                                RECORDS,
                                "Produce records, one answer line for each as it is acknowledged",
                                cluster.in(this::stream))
                        .taking("ProduceRequest")
                        .asking("strict")
                        .answering("ProduceResponse"),
                Endpoint.get(
                                RECORDS + ":produce",
                                "Produce over a WebSocket: records in its messages, an answer message for each",
                                cluster.in(this::socket))
                        .asking("strict")
                        .answering("ProduceResponse"),
                Endpoint.post(RECORDS + ":batch", "Produce up to ten records", cluster.writing(this::batch))
                        .taking("ProduceBatchRequest")
                        .with(207)
                        .asking("strict")
                        .answering("ProduceBatchResponse"));
    }

    private CompletionStage<HttpResponse> stream(Call call, Links links) {
        ClusterAccess.requireJsonBody(call);
        String topic = call.parameter("topic_name");
        return flow.apply(call)
                .to(links.clusterId(), topic, Exchange.of(call.request())::holdsRecord)
                .thenApply(answers -> HttpResponse.create()
                        .withEntity(HttpEntities.createChunked(
                                ContentTypes.APPLICATION_JSON,
                                EndlessBody.of(call.request()).via(answers))));
    }

    private CompletionStage<HttpResponse> socket(Call call, Links links) {
        WebSocketUpgrade upgrade = call.request()
                .getAttribute(AttributeKeys.webSocketUpgrade)
                .orElseThrow(() -> HttpError.of(400, "This path is for WebSockets; POST to .../records instead"));
        return flow.apply(call)
                .to(links.clusterId(), call.parameter("topic_name"), Exchange.of(call.request())::holdsRecord)
                .thenApply(answers -> upgrade.handleMessagesWith(Flow.<Message>create()
                        .flatMapConcat(ProduceEndpoints::bytes)
                        .via(answers)
                        .<String>mapConcat(lines -> lines.utf8String().lines().toList())
                        .filter(line -> !line.isBlank())
                        .map(line -> (Message) TextMessage.create(line))
                        .via(StreamGuard.messages(call))));
    }

    private static Source<ByteString, ?> bytes(Message message) {
        return message.isText()
                ? message.asTextMessage().getStreamedText().map(ByteString::fromString)
                : message.asBinaryMessage().getStreamedData();
    }

    private CompletionStage<HttpResponse> batch(Call call, Links links, JsonNode body) {
        return batch.apply(call).send(links.clusterId(), call.parameter("topic_name"), body);
    }
}
