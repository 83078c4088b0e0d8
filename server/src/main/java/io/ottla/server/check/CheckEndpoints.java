package io.ottla.server.check;

import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpMethod;
import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.util.ByteString;
import com.fasterxml.jackson.core.JsonProcessingException;
import io.ottla.actors.checking.RequestedCheck;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.reply.Stages;
import io.ottla.parts.PartContext;
import io.ottla.protocol.Broker;
import io.ottla.server.check.CheckReport.Share;
import io.ottla.web.endpoint.AclResource;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.endpoint.HttpError;
import io.ottla.web.endpoint.Right;
import io.ottla.web.peer.PeerClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;

/**
 * Begins a check on every broker that has a replica of some partitions, and collects their progress. The node that is called keeps no
 * state, so each call names the partitions again. Thread-safe.
 */
final class CheckEndpoints {
    private static final String SHARE = CheckReport.PATH + "/{id}/node";
    private static final long DEFAULT_RATE = 100L << 20;
    private static final long TIMEOUT_MS = 10_000;
    private static final long MAX_BYTES = 4L << 20;

    /** Only a node can prove this principal, because logins yield the type User. */
    private static final String PRINCIPAL = "Node:log-checks";

    private final Broker broker;
    private final PeerClient peers;

    /** Some partitions of a topic, all of them, or all of the cluster. */
    private record Scope(Optional<String> topic, Set<Integer> partitions) {
        static Scope of(Call call) {
            Set<Integer> numbers = new TreeSet<>();
            for (String number :
                    call.query("partitions").map(all -> all.split(",")).orElse(new String[0])) {
                if (!number.matches("\\d{1,9}")) {
                    throw HttpError.of(400, "The query parameter partitions must be numbers, with commas between them");
                }
                numbers.add(Integer.valueOf(number));
            }
            return new Scope(call.query("topic"), numbers);
        }

        boolean covers(TopicPartition partition) {
            return topic.map(partition.topic()::equals).orElse(true)
                    && (partitions.isEmpty() || partitions.contains(partition.partition()));
        }

        Set<Integer> brokers(MetadataImage image) {
            Set<Integer> brokers = new TreeSet<>();
            image.topics()
                    .all()
                    .forEach(one -> one.partitions().stream()
                            .filter(partition -> covers(new TopicPartition(one.name(), partition.partition())))
                            .forEach(partition -> brokers.addAll(partition.replicas())));
            return brokers;
        }

        void requireIn(MetadataImage image) {
            topic.ifPresent(name -> {
                TopicImage found = image.topics()
                        .topic(name)
                        .orElseThrow(() -> HttpError.of(404, "Topic " + name + " does not exist"));
                for (int number : partitions) {
                    if (found.partition(number).isEmpty()) {
                        throw HttpError.of(404, "Topic " + name + " has no partition " + number);
                    }
                }
            });
        }
    }

    CheckEndpoints(PartContext node, Broker broker) {
        this.broker = broker;
        this.peers = new PeerClient(node.system(), node.peers(), node.peerTls()).retrying();
    }

    List<Endpoint> all() {
        Right operator = Right.to(AclOperation.ALTER, call -> AclResource.CLUSTER);
        Right node = call -> {
            if (!call.caller().equals(PRINCIPAL)) {
                throw HttpError.of(403, "Only nodes of the cluster may call this; use " + CheckReport.PATH);
            }
        };
        return List.of(
                Endpoint.post(CheckReport.PATH, "Begin a check of logs", this::begin)
                        .needs(operator),
                Endpoint.get(CheckReport.PATH + "/{id}", "Show a check's progress", this::report)
                        .needs(operator),
                Endpoint.post(SHARE, "Begin this node's share", call -> now(beginOwn(call, call.parameter("id"))))
                        .needs(node),
                Endpoint.get(SHARE, "Show this node's share", call -> now(own(call.parameter("id"))))
                        .needs(node));
    }

    private CompletionStage<HttpResponse> begin(Call call) {
        Scope.of(call).requireIn(broker.metadata().image());
        rate(call);
        String id = UUID.randomUUID().toString();
        return collect(call, id, HttpMethods.POST, () -> beginOwn(call, id));
    }

    private CompletionStage<HttpResponse> report(Call call) {
        String id = call.parameter("id");
        if (!id.matches("[0-9a-f-]{36}")) {
            throw HttpError.of(404, "There is no such check");
        }
        return collect(call, id, HttpMethods.GET, () -> own(id));
    }

    private Share beginOwn(Call call, String id) {
        if (find(id).isEmpty()) {
            broker.logDirs().checks().begin(new RequestedCheck(id, Scope.of(call)::covers, rate(call)));
        }
        return own(id);
    }

    private static long rate(Call call) {
        long rate = call.queryNumber("bytes_per_second").orElse(DEFAULT_RATE);
        if (rate <= 0) {
            throw HttpError.of(400, "The query parameter bytes_per_second must be above 0");
        }
        return rate;
    }

    private Optional<RequestedCheck> find(String id) {
        return broker.logDirs().checks().requested().filter(check -> check.id().equals(id));
    }

    private Share own(String id) {
        return find(id).map(check -> new Share(broker.nodeId(), check.progress()))
                .orElseGet(() ->
                        Share.failed(broker.nodeId(), "it has restarted, or a newer check has replaced this one"));
    }

    private CompletionStage<HttpResponse> collect(Call call, String id, HttpMethod method, Supplier<Share> own) {
        MetadataImage image = broker.metadata().image();
        String target = SHARE.replace("{id}", id)
                + call.request()
                        .getUri()
                        .rawQueryString()
                        .map(query -> "?" + query)
                        .orElse("");
        List<CompletableFuture<Share>> shares = Scope.of(call).brokers(image).stream()
                .map(node -> node == broker.nodeId()
                        ? CompletableFuture.completedFuture(own.get())
                        : ask(image, node, method, target))
                .toList();
        return CompletableFuture.allOf(shares.toArray(CompletableFuture<?>[]::new))
                .thenCompose(all -> now(new CheckReport(
                        id, shares.stream().map(CompletableFuture::join).toList())));
    }

    private CompletableFuture<Share> ask(MetadataImage image, int node, HttpMethod method, String target) {
        if (image.liveBroker(node).isEmpty()) {
            return CompletableFuture.completedFuture(Share.failed(node, "it is down"));
        }
        return peers.send(node, target, HttpRequest.create().withMethod(method), PRINCIPAL)
                .thenCompose(response ->
                        peers.body(response, MAX_BYTES, TIMEOUT_MS).thenApply(body -> parse(node, response, body)))
                .toCompletableFuture()
                .orTimeout(TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .exceptionally(
                        failure -> Share.failed(node, "its HTTP port does not answer: " + Stages.unwrap(failure)));
    }

    private static Share parse(int node, HttpResponse response, ByteString body) {
        int status = response.status().intValue();
        if (!response.status().isSuccess()) {
            return Share.failed(
                    node, status == 404 ? "its version cannot check logs" : "it answers with status " + status);
        }
        try {
            return CheckReport.MAPPER.readValue(body.toArray(), Share.class);
        } catch (IOException malformed) {
            throw new UncheckedIOException(malformed);
        }
    }

    private static CompletionStage<HttpResponse> now(Object value) {
        try {
            return CompletableFuture.completedFuture(HttpResponse.create()
                    .withEntity(ContentTypes.APPLICATION_JSON, CheckReport.MAPPER.writeValueAsBytes(value)));
        } catch (JsonProcessingException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
