package io.ottla.web.endpoint;

import akka.actor.typed.ActorSystem;
import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpEntity;
import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.MediaType;
import akka.http.javadsl.model.headers.Accept;
import akka.http.scaladsl.model.EntityStreamSizeException;
import akka.util.ByteString;
import io.ottla.limits.fairness.LimitRefusals;
import io.ottla.web.AkkaStages;
import io.ottla.web.Caller;
import io.ottla.web.Exchange;
import io.ottla.web.Futures;
import io.ottla.web.NoRoomForBody;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;

/**
 * One request at one endpoint.
 *
 * @param request the request as it came
 * @param parameters the values of the path's parameters, percent-decoded
 * @param system runs what the handler starts
 */
public record Call(HttpRequest request, Map<String, String> parameters, ActorSystem<?> system) {
    private static final Duration BODY_TIMEOUT = Duration.ofSeconds(30);

    /** The value of a parameter of the path. */
    public String parameter(String name) {
        return Objects.requireNonNull(parameters.get(name), () -> "the path has no parameter " + name);
    }

    /**
     * The value of a numeric parameter of the path.
     *
     * @throws HttpError with 404 if it is not a number, as for any other path that leads nowhere
     */
    public int number(String name) {
        try {
            return Integer.parseInt(parameter(name));
        } catch (NumberFormatException e) {
            throw HttpError.of(404, "HTTP 404 Not Found");
        }
    }

    /** The value of a query parameter; the first if it is given twice. */
    public Optional<String> query(String name) {
        return request.getUri().query().get(name);
    }

    /**
     * The value of a numeric query parameter.
     *
     * @throws HttpError with 400 if it is not a number
     */
    public Optional<Long> queryNumber(String name) {
        return query(name).map(text -> {
            try {
                return Long.parseLong(text);
            } catch (NumberFormatException e) {
                throw HttpError.of(400, "The query parameter " + name + " must be a number");
            }
        });
    }

    /** Who calls, as a Kafka principal. */
    public String caller() {
        return Caller.of(request);
    }

    /** What the caller may do. */
    public Rights rights() {
        return Rights.of(request);
    }

    /** A header by its name, whatever its case. */
    public Optional<String> header(String name) {
        return request.getHeader(name).map(HttpHeader::value);
    }

    /** What the client calls this server, without a slash at the end: {@code http://127.0.0.1:8080}. */
    public String baseUri() {
        return BaseUri.of(request);
    }

    /** The request's connection, and the delivery of its response. */
    public Exchange exchange() {
        return Exchange.of(request);
    }

    /** Whether the client has left since the call began to wait. One that closes its half right after its request still gets an answer. */
    public boolean isAbandoned(long arrivedNanos) {
        return System.nanoTime() - arrivedNanos >= CallPool.CHECKS_CLIENT_AFTER_NANOS
                && exchange().delivery().isClientGone();
    }

    /**
     * Reserves a place for an endless response.
     *
     * @throws HttpError with 503 if the caller has its share of the port's streams
     */
    public void reserveStream() {
        if (!exchange().reserveStream(Caller.principal(caller()))) {
            LimitRefusals.HTTP_STREAMS.add();
            throw HttpError.of(503, "This node has too many open streams; retry, or use another node");
        }
    }

    /**
     * The whole body, for a handler that parses it before it knows the caller's rights.
     *
     * @return fails as {@link #records} does, and with a {@link HttpError} (413) if it has too many JSON values for the heap
     */
    public CompletionStage<ByteString> body() {
        return records().thenApply(body -> {
            if (JsonValues.exceed(body, JsonValues.MAX)) {
                throw HttpError.of(413, "The request body has more than " + JsonValues.MAX + " values");
            }
            return body;
        });
    }

    /**
     * The whole body, with any number of values.
     *
     * @return fails with a {@link HttpError} (408) if it does not arrive in half a minute or (503) the heap has no room, and with Akka's own exception, which
     *     the front answers with 413, if it is longer than the front allows
     */
    public CompletionStage<ByteString> records() {
        if (request.entity() instanceof HttpEntity.Strict whole) {
            return CompletableFuture.completedFuture(whole.getData());
        }
        // The stream lives on while the rest of a refused body is discarded, so no stage of it may keep the pieces.
        AtomicReference<ByteString> pieces = new AtomicReference<>(ByteString.emptyByteString());
        return AkkaStages.inPlace(request.entity()
                        .getDataBytes()
                        .completionTimeout(BODY_TIMEOUT)
                        .runForeach(piece -> pieces.updateAndGet(earlier -> earlier.concat(piece)), system))
                .<ByteString>thenApply(done -> Objects.requireNonNull(pieces.get()))
                .whenComplete((body, failure) -> pieces.set(ByteString.emptyByteString()))
                .exceptionally(failure -> {
                    throw unreadable(failure);
                });
    }

    /** The type of the body; empty if none is named. */
    public Optional<MediaType> type() {
        MediaType type = request.entity().getContentType().mediaType();
        return type.equals(ContentTypes.NO_CONTENT_TYPE.mediaType()) ? Optional.empty() : Optional.of(type);
    }

    /** Whether the client takes this type, which is so when it does not say what it takes. */
    public boolean accepts(MediaType type) {
        return quality(type) > 0;
    }

    /** The type that the client likes best; the first of equals, empty if it takes none. */
    public Optional<MediaType> preferred(List<MediaType> offered) {
        MediaType best = null;
        float bestQuality = 0;
        for (MediaType type : offered) {
            float quality = quality(type);
            if (quality >= 1) {
                return Optional.of(type);
            }
            if (quality > bestQuality) {
                best = type;
                bestQuality = quality;
            }
        }
        return Optional.ofNullable(best);
    }

    private float quality(MediaType type) {
        boolean any = false;
        int sharpest = -1;
        float quality = 0;
        for (HttpHeader header : request.getHeaders()) {
            if (header instanceof Accept accept) {
                any = true;
                for (var range : accept.getMediaRanges()) {
                    if (range.matches(type)) {
                        int sharpness = sharpness(range.toString());
                        quality = sharpness > sharpest ? range.qValue() : quality;
                        sharpest = Math.max(sharpest, sharpness);
                    }
                }
            }
        }
        return any ? quality : 1;
    }

    /** A range that names the type counts before one that names its family, and that before one for everything. */
    private static int sharpness(String range) {
        return range.startsWith("*/*") ? 0 : range.contains("/*") ? 1 : 2;
    }

    private static RuntimeException unreadable(Throwable failure) {
        Throwable cause = Futures.unwrap(failure);
        if (cause instanceof TimeoutException) {
            return HttpError.of(408, "The request body did not arrive in time");
        }
        if (cause instanceof NoRoomForBody) {
            return HttpError.of(503, String.valueOf(cause.getMessage()));
        }
        // Anybody can break a connection, so that is no error for the log.
        return cause instanceof EntityStreamSizeException tooLong
                ? tooLong
                : HttpError.of(400, "The request body cannot be read");
    }
}
