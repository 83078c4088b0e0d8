package io.ottla.web;

import akka.Done;
import akka.NotUsed;
import akka.actor.ActorSystem;
import akka.event.Logging;
import akka.event.LoggingAdapter;
import akka.http.impl.engine.HttpConnectionIdleTimeoutBidi$;
import akka.http.impl.engine.server.GracefulTerminatorStage$;
import akka.http.impl.engine.server.MasterServerTerminator;
import akka.http.impl.engine.server.ServerTerminator;
import akka.http.javadsl.HttpsConnectionContext;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.scaladsl.ConnectionContext;
import akka.http.scaladsl.Http$;
import akka.http.scaladsl.HttpConnectionContext$;
import akka.http.scaladsl.HttpExt;
import akka.http.scaladsl.settings.ServerSettings;
import akka.japi.Pair;
import akka.stream.Attributes;
import akka.stream.TLSProtocol.SslTlsOutbound;
import akka.stream.javadsl.BidiFlow;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.Keep;
import akka.stream.javadsl.Sink;
import akka.stream.scaladsl.Tcp;
import akka.util.ByteString;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import scala.Option;
import scala.jdk.javaapi.DurationConverters;
import scala.jdk.javaapi.FutureConverters;

/**
 * Akka's HTTP server, assembled from its layers with a {@link HeadStage} between TLS and the parser. Akka limits each header
 * but not their sum, and its own binding has no place for that stage. Some layers are internal to the pinned Akka HTTP.
 */
final class BoundedHttp {
    /** How many pieces wait before the TLS actor. With Akka's 16, a client that stops reading holds a megabyte there. */
    private static final int TLS_PIECES = 2;

    private final ActorSystem system;
    private final ServerSettings settings;
    private final MasterServerTerminator connections;
    private final ConnectionWatch watch;
    private final boolean withTls;
    /** One connection. It yields the end of its requests and responses, and a handle to end it gracefully. */
    private final Flow<ByteString, ByteString, Pair<CompletionStage<Done>, ServerTerminator>> server;

    BoundedHttp(
            ActorSystem system,
            akka.http.javadsl.settings.ServerSettings given,
            Optional<HttpsConnectionContext> tls,
            HeadStage heads,
            ConnectionWatch watch,
            Flow<HttpRequest, HttpResponse, NotUsed> handler) {
        this.system = system;
        this.watch = watch;
        this.withTls = tls.isPresent();
        settings = (ServerSettings) given;
        LoggingAdapter log = Logging.getLogger(system, FrontHandler.class);
        connections = new MasterServerTerminator(log);
        HttpExt http = Http$.MODULE$.apply(system);
        ConnectionContext context = tls.map(ConnectionContext.class::cast).orElse(HttpConnectionContext$.MODULE$);
        var layers = GracefulTerminatorStage$.MODULE$
                .apply(system, settings)
                .atop(http.serverLayer(settings, Option.empty(), log, tls.isPresent()))
                .atop(BidiFlow.fromFlows(Flow.<SslTlsOutbound>create(), heads))
                .atop(http.sslTlsServerStage(context).addAttributes(Attributes.inputBuffer(TLS_PIECES, TLS_PIECES)))
                .atop(HttpConnectionIdleTimeoutBidi$.MODULE$.apply(
                        settings.timeouts().idleTimeout(), Option.empty()));
        server = Flow.<akka.http.scaladsl.model.HttpRequest>create()
                .<HttpRequest>map(request -> request)
                .watchTermination(Keep.right())
                .via(handler)
                .map(akka.http.scaladsl.model.HttpResponse.class::cast)
                .watchTermination((requests, responses) ->
                        AkkaStages.inPlace(requests).thenCompose(done -> AkkaStages.inPlace(responses)))
                .<CompletionStage<Done>>mapMaterializedValue(ended -> ended)
                .joinMat(layers, Keep.both());
    }

    /** A bound port. */
    final class Binding {
        private final Tcp.ServerBinding port;

        private Binding(Tcp.ServerBinding port) {
            this.port = port;
        }

        InetSocketAddress localAddress() {
            return port.localAddress();
        }

        /** Stops listening, and closes each connection after its response, at the latest after this time. */
        CompletionStage<?> terminate(Duration limit) {
            return AkkaStages.inPlace(FutureConverters.asJava(port.unbind()))
                    .thenCompose(unbound -> AkkaStages.inPlace(FutureConverters.asJava(
                            connections.terminate(DurationConverters.toScala(limit), system.dispatcher()))));
        }
    }

    /** Listens on the address. Connections beyond the settings' maximum wait in the kernel's backlog. */
    CompletionStage<Binding> bind(String host, int port) {
        return AkkaStages.inPlace(FutureConverters.asJava(Tcp.get(system)
                        .bind(
                                host,
                                port,
                                settings.backlog(),
                                settings.socketOptions(),
                                false,
                                scala.concurrent.duration.Duration.Inf())
                        .asJava()
                        .mapAsyncUnordered(settings.maxConnections(), this::serve)
                        .to(Sink.ignore())
                        .run(system)))
                .thenApply(Binding::new);
    }

    /** Completes normally however the connection ends, because a failure would end the listener. */
    private CompletionStage<Done> serve(Tcp.IncomingConnection incoming) {
        var running = server.watchTermination(Keep.both())
                .join(watch.wire(incoming.remoteAddress(), withTls))
                .addAttributes(Http$.MODULE$.prepareAttributes(settings, incoming))
                .join(incoming.flow())
                .addAttributes(Http$.MODULE$.cancellationStrategyAttributeForDelay(settings.streamCancellationDelay()))
                .run(system);
        ServerTerminator terminator = running.first().second();
        connections.registerConnection(terminator, system.dispatcher());
        CompletionStage<Done> closed = AkkaStages.inPlace(running.second());
        closed.whenComplete((done, failure) -> connections.removeConnection(terminator));
        return running.first().first().handle((done, failure) -> Done.getInstance());
    }
}
