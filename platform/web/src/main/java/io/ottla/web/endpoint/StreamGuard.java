package io.ottla.web.endpoint;

import akka.NotUsed;
import akka.actor.Cancellable;
import akka.http.javadsl.model.AttributeKey;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.ws.Message;
import akka.http.javadsl.model.ws.TextMessage;
import akka.japi.pf.PFBuilder;
import akka.stream.Graph;
import akka.stream.KillSwitches;
import akka.stream.SourceShape;
import akka.stream.UniqueKillSwitch;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import io.ottla.web.AkkaStages;
import io.ottla.web.Futures;
import io.ottla.web.JsonError;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.kafka.common.errors.AuthorizationException;

/**
 * Ends a stream whose caller has lost its login or a right, with the error as the last element. {@link Endpoints} guards
 * every chunked response; a WebSocket handler uses {@link #messages}. Only the node that has the credentials guards.
 */
public final class StreamGuard {
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);
    /** An abort discards unsent bytes, so the error line gets this long to leave. */
    private static final Duration ABORT_DELAY = Duration.ofSeconds(1);

    private static final AttributeKey<Login> LOGIN = AttributeKey.create("ottla-login", Login.class);

    private StreamGuard() {}

    /** The credentials with which a request was admitted. */
    @FunctionalInterface
    public interface Login {
        /** Whether they would be accepted now; fails if the node cannot tell. Does not block. */
        CompletionStage<Boolean> isValid();
    }

    /** Makes the streams of a request depend on its login. */
    public static HttpRequest attach(HttpRequest request, Login login) {
        return request.addAttribute(LOGIN, login);
    }

    /** Guards the outgoing messages of a WebSocket. */
    public static Flow<Message, Message, NotUsed> messages(Call call) {
        Optional<Login> login = call.request().getAttribute(LOGIN);
        if (login.isEmpty()) {
            return Flow.create();
        }
        return StreamGuard.<Message>guard(
                call, login.get(), error -> Source.<Message>single(TextMessage.create(json(error))));
    }

    /** Makes an {@link HttpError} that fails these events or lines their last element. */
    public static Source<ByteString, NotUsed> explained(Source<ByteString, NotUsed> bytes, boolean events) {
        return explained(
                bytes,
                error -> events
                        ? Source.single(ByteString.fromString("event: error\ndata: " + json(error) + "\n\n"))
                        : Source.single(ByteString.fromString(json(error) + "\n")));
    }

    /** Makes an {@link HttpError} that fails these WebSocket messages their last element. */
    public static Source<Message, NotUsed> explainedMessages(Source<Message, NotUsed> messages) {
        return explained(messages, error -> Source.<Message>single(TextMessage.create(json(error))));
    }

    private static <T> Source<T, NotUsed> explained(
            Source<T, NotUsed> source, Function<HttpError, Source<T, NotUsed>> last) {
        return source.recoverWithRetries(
                1,
                new PFBuilder<Throwable, Graph<SourceShape<T>, NotUsed>>()
                        .match(
                                RuntimeException.class,
                                failure -> Futures.unwrap(failure) instanceof HttpError,
                                failure -> last.apply((HttpError) Futures.unwrap(failure)))
                        .build());
    }

    static HttpResponse response(Call call, HttpResponse response) {
        if (!response.entity().isChunked()) {
            return response;
        }
        Optional<Login> login = call.request().getAttribute(LOGIN);
        if (login.isEmpty()) {
            return response;
        }
        boolean events =
                response.entity().getContentType().mediaType().subType().equals("event-stream");
        Function<HttpError, Source<ByteString, NotUsed>> last = events ? StreamGuard::endEvents : StreamGuard::endLines;
        // transformEntityDataBytes has a bypass for trailers, which would carry failures around the guard.
        Flow<ByteString, ByteString, NotUsed> guard = guard(call, login.get(), last);
        return response.withEntity(HttpEntities.createChunked(
                response.entity().getContentType(),
                response.entity().getDataBytes().via(guard)));
    }

    /** A forwarded stream may be cut within an event. That fragment ends first, under a type of its own. */
    static Source<ByteString, NotUsed> endEvents(HttpError error) {
        return Source.single(
                ByteString.fromString("\nevent: incomplete\n\nevent: error\ndata: " + json(error) + "\n\n"));
    }

    /** Sends the error on a new line and then fails, so that the client sees an incomplete download. */
    static Source<ByteString, NotUsed> endLines(HttpError error) {
        Source<ByteString, NotUsed> abort =
                Source.single(error).initialDelay(ABORT_DELAY).flatMapConcat(cause -> Source.<ByteString>failed(cause));
        return Source.single(ByteString.fromString("\n" + json(error) + "\n"))
                .concatLazy(Source.lazySource(() -> abort));
    }

    private static String json(HttpError error) {
        return JsonError.text(error.code(), error.reason());
    }

    private static <T> Flow<T, T, NotUsed> guard(Call call, Login login, Function<HttpError, Source<T, NotUsed>> last) {
        Flow<T, T, UniqueKillSwitch> stoppable = Flow.fromGraph(KillSwitches.<T>single());
        Flow<T, T, NotUsed> checked = stoppable.watchTermination((stream, ended) -> {
            Runnable check = new LoginWatch(login, reason -> stream.abort(HttpError.of(401, reason)));
            Cancellable checks = call.system()
                    .scheduler()
                    .scheduleWithFixedDelay(
                            CHECK_INTERVAL, CHECK_INTERVAL, check, call.system().executionContext());
            AkkaStages.inPlace(ended).whenComplete((done, failure) -> checks.cancel());
            return NotUsed.getInstance();
        });
        return checked.recoverWithRetries(
                1,
                new PFBuilder<Throwable, Graph<SourceShape<T>, NotUsed>>()
                        .match(
                                RuntimeException.class,
                                failure -> denial(failure).isPresent(),
                                failure -> {
                                    // The response may end normally, but records in transit were dropped and must not
                                    // be committed.
                                    call.exchange().markUndelivered();
                                    return last.apply(denial(failure).orElseThrow());
                                })
                        .build());
    }

    private static Optional<HttpError> denial(Throwable failure) {
        Throwable cause = Futures.unwrap(failure);
        if (cause instanceof AuthorizationException denied) {
            return Optional.of(HttpError.coded(Rights.FORBIDDEN, String.valueOf(denied.getMessage())));
        }
        if (cause instanceof HttpError error && (error.status() == 401 || error.status() == 403)) {
            return Optional.of(error);
        }
        return Optional.empty();
    }
}
