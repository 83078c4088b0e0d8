package io.ottla.mirror.link.commands;

import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.server.Route;
import akka.util.ByteString;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.clients.ClusterClients;
import io.ottla.mirror.link.LinkPart;
import io.ottla.mirror.link.admin.Answers;
import io.ottla.mirror.link.admin.LinkAdmin;
import io.ottla.parts.PartContext;
import io.ottla.web.Json;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.CallPool;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.endpoint.Endpoints;
import io.ottla.web.endpoint.Handler;
import io.ottla.web.endpoint.HttpError;
import io.ottla.web.endpoint.RequestText;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/** Serves the HTTP API of links on threads of its own. Thread-safe. */
public final class LinkApi implements AutoCloseable {

    private static final int THREADS = 8;
    private static final int QUEUED_CALLS = 32;

    private final PartContext node;

    /** Reads can wait for a dead source. They must not delay a failover. */
    private final CallPool reads = pool("ottla-link-reads");

    private final CallPool changes = pool("ottla-link-commands");
    private @Nullable Route route;

    /** Starts no thread before the first call. */
    public LinkApi(PartContext node) {
        this.node = node;
    }

    /** The endpoints without the prefix {@code /kafka}. */
    public List<Endpoint> endpoints() {
        return Stream.concat(LinkEndpoints.of(this).stream(), MirrorEndpoints.of(this).stream())
                .toList();
    }

    /** The endpoints below {@code /v3} and {@code /kafka/v3}. */
    public synchronized Route route() {
        if (route == null) {
            List<Endpoint> all = endpoints().stream()
                    .flatMap(endpoint -> Stream.of(endpoint, endpoint.below("/kafka")))
                    .toList();
            route = new Endpoints(node.system(), node.observer(), all).route();
        }
        return route;
    }

    Handler answering(int status, Function<LinkRequest, JsonNode> work) {
        return handler(request -> HttpResponse.create()
                .withStatus(status)
                .withEntity(ContentTypes.APPLICATION_JSON, work.apply(request).toString()));
    }

    Handler doing(int status, Consumer<LinkRequest> work) {
        return handler(request -> {
            work.accept(request);
            return HttpResponse.create().withStatus(status);
        });
    }

    private Handler handler(Function<LinkRequest, HttpResponse> work) {
        BiFunction<Call, ByteString, HttpResponse> serving =
                (call, body) -> serve(call, parse(RequestText.of(body)), work);
        Handler read = Endpoint.blockingWithBody(reads, serving);
        Handler change = Endpoint.blockingWithBody(changes, serving);
        return call -> (call.request().method().equals(HttpMethods.GET) ? read : change).handle(call);
    }

    private HttpResponse serve(Call call, JsonNode body, Function<LinkRequest, HttpResponse> work) {
        String cluster = call.parameter("cluster_id");
        if (!cluster.equals("-") && !cluster.equals(node.clusterId())) {
            throw HttpError.of(404, "This is cluster " + node.clusterId() + ", not " + cluster);
        }
        boolean dryRun = LinkRequest.flag(call, "validate_only", false);
        ClusterClients clients = node.clients().as(call.caller());
        try (Admin admin = clients.admin("ottla-link-commands", LinkPart.timeout(node))) {
            return work.apply(
                    new LinkRequest(call, body, new LinkCommands(node, new LinkAdmin(admin), dryRun), clients));
        } catch (KafkaException e) {
            throw HttpError.of(status(e), Answers.reason(e));
        }
    }

    private static int status(KafkaException failure) {
        if (failure instanceof UnknownTopicOrPartitionException) {
            return 404;
        }
        if (failure instanceof AuthorizationException) {
            return 403;
        }
        if (failure instanceof TopicExistsException) {
            return 409;
        }
        boolean refused = failure instanceof ApiException && !(failure instanceof RetriableException);
        return refused || failure instanceof ConfigException ? 400 : 503;
    }

    /** The parser's message is left out, because it can quote a secret. */
    private static JsonNode parse(String body) {
        try {
            return Json.first(body);
        } catch (JsonProcessingException e) {
            throw HttpError.of(400, "The request body is not valid JSON");
        }
    }

    private static CallPool pool(String name) {
        return new CallPool(
                name,
                THREADS,
                QUEUED_CALLS,
                "This node has too many link requests, or is stopping: retry, or use another node");
    }

    @Override
    public void close() {
        reads.close();
        changes.close();
    }
}
