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
import akka.stream.KillSwitches;
import akka.stream.UniqueKillSwitch;
import akka.stream.javadsl.Flow;
import akka.util.ByteString;
import io.ottla.web.AkkaStages;
import io.ottla.web.JsonError;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.kafka.common.errors.AuthorizationException;

/**
 * Ends a stream whose caller has lost its login or a right, with the error as the last element. {@link Endpoints} guards
 * every chunked response; a WebSocket handler uses {@link #messages}. Only the node that has the credentials guards.
 */
public final class StreamGuard {
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);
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
        return StreamGuard.<Message>guard(call, login.get(), error -> TextMessage.create(error));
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
        // A forwarded stream may be cut within a line, so the error starts a new one.
        Function<String, ByteString> last = error ->
                ByteString.fromString(events ? "\nevent: error\ndata: " + error + "\n\n" : "\n" + error + "\n");
        // transformEntityDataBytes has a bypass for trailers, which would carry failures around the guard.
        Flow<ByteString, ByteString, NotUsed> guard = guard(call, login.get(), last);
        return response.withEntity(HttpEntities.createChunked(
                response.entity().getContentType(),
                response.entity().getDataBytes().via(guard)));
    }

    private static <T> Flow<T, T, NotUsed> guard(Call call, Login login, Function<String, T> last) {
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
        return checked.recover(new PFBuilder<Throwable, T>()
                .match(RuntimeException.class, failure -> denial(failure).isPresent(), failure -> {
                    // The response ends normally, but records in transit were dropped and must not be committed.
                    call.exchange().markUndelivered();
                    HttpError error = denial(failure).orElseThrow();
                    return last.apply(JsonError.text(error.code(), error.reason()));
                })
                .build());
    }

    private static Optional<HttpError> denial(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause instanceof AuthorizationException denied) {
            return Optional.of(HttpError.coded(Rights.FORBIDDEN, String.valueOf(denied.getMessage())));
        }
        if (cause instanceof HttpError error && (error.status() == 401 || error.status() == 403)) {
            return Optional.of(error);
        }
        return Optional.empty();
    }
}
