package io.ottla.web.peer;

import akka.NotUsed;
import akka.actor.Cancellable;
import akka.actor.typed.ActorSystem;
import akka.http.javadsl.Http;
import akka.http.javadsl.HttpsConnectionContext;
import akka.http.javadsl.model.HttpEntity;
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
import akka.util.ByteString;
import com.typesafe.config.Config;
import io.ottla.web.AkkaStages;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.StreamGuard;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscriber;

/**
 * Sends HTTP requests to other nodes, signed as a {@link PassedCall} in the name of a caller whom this node has authenticated.
 * Its connections have the settings {@code ottla.http.peer-client}. Thread-safe.
 */
public final class PeerClient {
    private static final Duration LIVENESS_INTERVAL = Duration.ofSeconds(1);

    private final ActorSystem<?> system;
    private final PeerNodes peers;
    private final Optional<HttpsConnectionContext> tls;
    private final ConnectionPoolSettings pool;

    /** A client that never repeats a request. It needs the TLS context if the nodes' HTTP ports use TLS. */
    public PeerClient(ActorSystem<?> system, PeerNodes peers, Optional<HttpsConnectionContext> tls) {
        this(system, peers, tls, poolSettings(system.settings().config()));
    }

    private PeerClient(
            ActorSystem<?> system, PeerNodes peers, Optional<HttpsConnectionContext> tls, ConnectionPoolSettings pool) {
        this.system = system;
        this.peers = peers;
        this.tls = tls;
        this.pool = pool;
    }

    private static ConnectionPoolSettings poolSettings(Config config) {
        return ConnectionPoolSettings.create(
                config.getConfig("ottla.http.peer-client").withFallback(config));
    }

    /** A client that repeats a GET once if its connection fails. Not for a GET that takes records. */
    public PeerClient retrying() {
        return new PeerClient(system, peers, tls, pool.withMaxRetries(1));
    }

    /**
     * The node's response. Fails if the node cannot be reached, or leaves the cluster meanwhile.
     *
     * @param target the path and the query
     */
    public CompletionStage<HttpResponse> send(int nodeId, String target, HttpRequest request, String caller) {
        return whileAlive(nodeId, url -> sendSigned(request.withUri(url + target), peers.callKey(nodeId), caller));
    }

    /** Sends a signed request to a process beside a node, which has a key of its own. The request holds the whole URL. */
    public CompletionStage<HttpResponse> sendSigned(HttpRequest request, NodeKey key, String caller) {
        return AkkaStages.inPlace(Http.get(system)
                .singleRequest(
                        request.addHeader(proof(key, request.method(), request.getUri(), caller)),
                        tls(),
                        pool,
                        system.classicSystem().log()));
    }

    /** The whole body of a response. Fails if it is longer or takes longer than allowed. */
    public CompletionStage<ByteString> body(HttpResponse response, long maxBytes, long timeoutMs) {
        return AkkaStages.inPlace(response.entity().withSizeLimit(maxBytes).toStrict(timeoutMs, maxBytes, system))
                .thenApply(HttpEntity.Strict::getData);
    }

    /** Joins the caller's WebSocket to one at the node, with back-pressure in both directions. */
    public CompletionStage<HttpResponse> socket(
            int nodeId, String target, List<HttpHeader> headers, Call call, WebSocketUpgrade upgrade) {
        return whileAlive(nodeId, url -> {
            WebSocketRequest request = WebSocketRequest.create(url.replaceFirst("^http", "ws") + target)
                    .addHeader(proof(peers.callKey(nodeId), HttpMethods.GET, Uri.create(url + target), call.caller()));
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
    public CompletionStage<Boolean> hasOwnUrl(int nodeId) {

        return peers.url(nodeId)
                .thenCombine(peers.url(peers.ownId()), String::equals)
                .exceptionally(unknown -> false);
    }

    /** A machine that vanishes closes no connection, but the cluster notices it long before the idle timeout. */
    private CompletionStage<HttpResponse> whileAlive(
            int nodeId, Function<String, CompletionStage<HttpResponse>> request) {
        CompletableFuture<HttpResponse> response =
                peers.url(nodeId).thenCompose(request).toCompletableFuture();
        Runnable check = () -> peers.url(nodeId).whenComplete((url, gone) -> {
            if (gone != null) {
                response.completeExceptionally(gone);
            }
        });
        Cancellable checks = system.scheduler()
                .scheduleWithFixedDelay(LIVENESS_INTERVAL, LIVENESS_INTERVAL, check, system.executionContext());
        return response.whenComplete((answer, failure) -> checks.cancel());
    }

    private static HttpHeader proof(NodeKey key, HttpMethod method, Uri target, String caller) {
        return PassedCall.header(key, method, target, caller, System.currentTimeMillis());
    }

    private HttpsConnectionContext tls() {
        return tls.orElseGet(Http.get(system)::defaultClientHttpsContext);
    }
}
