package io.ottla.web.endpoint;

import akka.http.javadsl.model.ContentType;
import akka.http.javadsl.model.HttpMethod;
import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpResponse;
import akka.util.ByteString;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * One HTTP method on one path, with its handler and its description.
 *
 * @param method the HTTP method
 * @param path the path, with named parts
 * @param handler answers the calls
 * @param summary one line for the description
 * @param request the name of the request body's schema, if there is a body
 * @param status the HTTP status of success
 * @param answer the name of the answer's schema, if there is one
 * @param query the names of the parameters of its query
 * @param right what callers need; {@link Right#DEFAULT} if empty
 */
public record Endpoint(
        HttpMethod method,
        PathTemplate path,
        Handler handler,
        String summary,
        Optional<String> request,
        int status,
        Optional<String> answer,
        List<String> query,
        Optional<Right> right) {

    private static Endpoint of(HttpMethod method, String path, String summary, Handler handler) {
        return new Endpoint(
                method,
                PathTemplate.of(path),
                handler,
                summary,
                Optional.empty(),
                200,
                Optional.empty(),
                List.of(),
                Optional.empty());
    }

    /** An endpoint that reads. */
    public static Endpoint get(String path, String summary, Handler handler) {
        return of(HttpMethods.GET, path, summary, handler);
    }

    /** An endpoint that creates or acts. */
    public static Endpoint post(String path, String summary, Handler handler) {
        return of(HttpMethods.POST, path, summary, handler);
    }

    /** An endpoint that replaces. */
    public static Endpoint put(String path, String summary, Handler handler) {
        return of(HttpMethods.PUT, path, summary, handler);
    }

    /** An endpoint that changes a part. */
    public static Endpoint patch(String path, String summary, Handler handler) {
        return of(HttpMethods.PATCH, path, summary, handler);
    }

    /** An endpoint that removes. */
    public static Endpoint delete(String path, String summary, Handler handler) {
        return of(HttpMethods.DELETE, path, summary, handler);
    }

    /** A handler whose work may block, and runs on the pool. */
    public static Handler blocking(CallPool pool, Function<Call, HttpResponse> work) {
        return call -> pool.submit(call, () -> work.apply(call));
    }

    /** Like {@link #blocking}, but the work takes the request's body. The body arrives first, so a slow client holds no thread. */
    public static Handler blockingWithBody(CallPool pool, BiFunction<Call, ByteString, HttpResponse> work) {
        return call -> call.body().thenCompose(body -> pool.submit(call, () -> work.apply(call, body)));
    }

    /** A copy of this endpoint that takes a body of this schema. */
    public Endpoint taking(String schema) {
        return new Endpoint(method, path, handler, summary, Optional.of(schema), status, answer, query, right);
    }

    /** A copy of this endpoint that answers success with a body of this schema. */
    public Endpoint answering(String schema) {
        return new Endpoint(method, path, handler, summary, request, status, Optional.of(schema), query, right);
    }

    /** A copy of this endpoint that answers success with this status. */
    public Endpoint with(int successStatus) {
        return new Endpoint(method, path, handler, summary, request, successStatus, answer, query, right);
    }

    /** A copy of this endpoint with these query parameters. */
    public Endpoint asking(String... parameters) {
        return new Endpoint(method, path, handler, summary, request, status, answer, List.of(parameters), right);
    }

    /** A copy of this endpoint whose path has this prefix. */
    public Endpoint below(String prefix) {
        return new Endpoint(
                method, PathTemplate.of(prefix + path.text()), handler, summary, request, status, answer, query, right);
    }

    /** A copy of this endpoint with another handler. */
    public Endpoint answeredBy(Handler other) {
        return new Endpoint(method, path, other, summary, request, status, answer, query, right);
    }

    /** A copy of this endpoint whose refusals have the content type that the function finds for a call, instead of plain JSON. */
    public Endpoint refusingAs(Function<Call, ContentType> type) {
        return answeredBy(call -> {
            Function<HttpError, HttpResponse> told = refusal -> refusal.response(type.apply(call));
            try {
                return handler.handle(call).exceptionally(failure -> HttpError.answer(failure, told));
            } catch (HttpError refusal) {
                return CompletableFuture.completedFuture(told.apply(refusal));
            }
        });
    }

    /** A copy of this endpoint for callers with this right. */
    public Endpoint needs(Right needed) {
        return new Endpoint(method, path, handler, summary, request, status, answer, query, Optional.of(needed));
    }
}
