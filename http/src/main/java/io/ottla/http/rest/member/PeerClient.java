package io.ottla.http.rest.member;

import akka.NotUsed;
import akka.actor.Cancellable;
import akka.actor.typed.ActorSystem;
import akka.http.javadsl.Http;
import akka.http.javadsl.HttpsConnectionContext;
import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpMethod;
import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.Uri;
import akka.http.javadsl.model.ws.Message;
import akka.http.javadsl.model.ws.WebSocketRequest;
import akka.http.javadsl.model.ws.WebSocketUpgrade;
import akka.http.javadsl.model.ws.WebSocketUpgradeResponse;
import akka.http.javadsl.settings.ConnectionPoolSettings;
import akka.japi.Pair;
import akka.stream.SystemMaterializer;
import akka.stream.javadsl.AsPublisher;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.Keep;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import io.ottla.http.rest.settings.RestSettings;
import io.ottla.web.AkkaStages;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.StreamGuard;
import io.ottla.web.peer.PassedCall;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscriber;

/** Sends HTTP requests to other nodes in the name of a caller whom this node has authenticated. Thread-safe. */
final class PeerClient {
    private static final Duration LIVENESS_INTERVAL = Duration.ofSeconds(1);

    private final ActorSystem<?> system;
    private final RestSettings settings;
    private final ConnectionPoolSettings pool;

    PeerClient(ActorSystem<?> system, RestSettings settings) {
        this.system = system;
        this.settings = settings;
        var config = system.settings().config();
        this.pool = ConnectionPoolSettings.create(
                config.getConfig("ottla.http.peer-client").withFallback(config));
    }

    /**
     * The node's response. Fails if the node cannot be reached, or leaves the cluster meanwhile.
     *
     * @param target the path and the query
     */
    CompletionStage<HttpResponse> send(int nodeId, String target, HttpRequest request, String caller) {
        return whileAlive(
                nodeId,
                url -> AkkaStages.inPlace(Http.get(system)
                        .singleRequest(
                                request.withUri(url + target).addHeader(proof(request.method(), url + target, caller)),
                                tls(),
                                pool,
                                system.classicSystem().log())));
    }

    /** Joins the caller's WebSocket to one at the node, with back-pressure in both directions. */
    CompletionStage<HttpResponse> socket(
            int nodeId, String target, List<HttpHeader> headers, Call call, WebSocketUpgrade upgrade) {
        return whileAlive(nodeId, url -> {
            WebSocketRequest request = WebSocketRequest.create(url.replaceFirst("^http", "ws") + target)
                    .addHeader(proof(HttpMethods.GET, url + target, call.caller()));
            for (HttpHeader header : headers) {
                request = request.addHeader(header);
            }
            Pair<CompletionStage<WebSocketUpgradeResponse>, Pair<Publisher<Message>, Subscriber<Message>>> opened =
                    Http.get(system)
                            .singleWebSocketRequest(
                                    request,
                                    Flow.fromSinkAndSourceCoupledMat(
                                            Sink.asPublisher(AsPublisher.WITHOUT_FANOUT),
                                            Source.asSubscriber(),
                                            Keep.both()),
                                    tls(),
                                    Optional.empty(),
                                    pool.getConnectionSettings(),
                                    system.classicSystem().log(),
                                    SystemMaterializer.get(system).materializer());
            Source<Message, NotUsed> received =
                    Source.fromPublisher(opened.second().first());
            Flow<Message, Message, NotUsed> other = Flow.fromSinkAndSourceCoupled(
                    Sink.fromSubscriber(opened.second().second()),
                    call.exchange().delivery().track(received.via(StreamGuard.messages(call))));
            return AkkaStages.inPlace(opened.first())
                    .thenApply(answer -> answer.isValid() ? upgrade.handleMessagesWith(other) : answer.response());
        });
    }

    /** Whether that node is alive and has the same URL as this one. */
    CompletionStage<Boolean> hasOwnUrl(int nodeId) {
        var peers = settings.peers();
        return peers.url(nodeId)
                .thenCombine(peers.url(peers.ownId()), String::equals)
                .exceptionally(unknown -> false);
    }

    /** A machine that vanishes closes no connection, but the cluster notices it long before the idle timeout. */
    private CompletionStage<HttpResponse> whileAlive(
            int nodeId, Function<String, CompletionStage<HttpResponse>> request) {
        CompletableFuture<HttpResponse> response =
                settings.peers().url(nodeId).thenCompose(request).toCompletableFuture();
        Runnable check = () -> settings.peers().url(nodeId).whenComplete((url, gone) -> {
            if (gone != null) {
                response.completeExceptionally(gone);
            }
        });
        Cancellable checks = system.scheduler()
                .scheduleWithFixedDelay(LIVENESS_INTERVAL, LIVENESS_INTERVAL, check, system.executionContext());
        return response.whenComplete((answer, failure) -> checks.cancel());
    }

    private HttpHeader proof(HttpMethod method, String url, String caller) {
        return PassedCall.header(settings.peers().key(), method, Uri.create(url), caller, System.currentTimeMillis());
    }

    private HttpsConnectionContext tls() {
        return settings.tls().orElseGet(Http.get(system)::defaultClientHttpsContext);
    }
}
