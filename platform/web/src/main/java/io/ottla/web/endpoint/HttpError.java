package io.ottla.web.endpoint;

import akka.http.javadsl.model.ContentType;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpEntity;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCodes;
import io.ottla.web.Futures;
import io.ottla.web.JsonError;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/**
 * Ends a request with an error body. It has no stack trace, because it describes the request, not a place in the code.
 * Code below a {@link Handler} may throw it or fail the handler's stage with it.
 */
public final class HttpError extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int status;
    private final int code;

    private HttpError(int status, int code, String message) {
        super(message, null, false, false);
        this.status = status;
        this.code = code;
    }

    /** A refusal whose code is the HTTP status itself. */
    public static HttpError of(int status, String message) {
        return new HttpError(status, status, message);
    }

    /** A refusal with a five-digit code, of which the first three digits are the HTTP status. */
    public static HttpError coded(int code, String message) {
        return new HttpError(code / 100, code, message);
    }

    /** A refusal with a code that does not follow from the status. */
    public static HttpError coded(int status, int code, String message) {
        return new HttpError(status, code, message);
    }

    /** The answer to a call that failed; what is not a refusal is thrown on, for the front to log and to answer. */
    static HttpResponse answer(Throwable failure, Function<HttpError, HttpResponse> answer) {
        Throwable cause = Futures.unwrap(failure);
        if (cause instanceof HttpError refusal) {
            return answer.apply(refusal);
        }
        throw cause instanceof RuntimeException unchecked ? unchecked : new CompletionException(cause);
    }

    /** The HTTP status. */
    public int status() {
        return status;
    }

    /** The {@code error_code} of the body. */
    public int code() {
        return code;
    }

    /** Whether this server is at fault, or one that it asks, and not what was asked for. */
    public boolean isFailure() {
        return status >= 500;
    }

    /** What the client is told. */
    public String reason() {
        return String.valueOf(getMessage());
    }

    /** The answer with the error body. */
    public HttpResponse response() {
        return JsonError.response(StatusCodes.get(status), code, reason());
    }

    /** Like {@link #response()}, but with another JSON content type. */
    HttpResponse response(ContentType type) {
        HttpResponse plain = response();
        return plain.entity() instanceof HttpEntity.Strict body
                ? plain.withEntity(HttpEntities.create(type, body.getData()))
                : plain;
    }
}
