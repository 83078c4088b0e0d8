package io.ottla.protocol.api.security;

import io.ottla.actors.access.Access;
import io.ottla.actors.access.Operation;
import io.ottla.actors.access.Resource;
import io.ottla.actors.metadata.security.SecurityEvent;
import io.ottla.actors.metadata.security.SecurityImage;
import io.ottla.actors.reply.Reply;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.Deadlines;
import io.ottla.protocol.api.LaterReply;
import io.ottla.protocol.api.Words;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;

/** The steps that all requests for users, tokens, quotas and ACLs share. A failed check throws an {@link ApiException}. */
final class SecurityRequests {
    private SecurityRequests() {}

    /** Throws unless the caller may do this with the cluster. */
    static void requireOnCluster(Access access, Operation operation) {
        if (!access.allows(operation, Resource.CLUSTER)) {
            throw Errors.CLUSTER_AUTHORIZATION_FAILED.exception();
        }
    }

    /** Throws INVALID_REQUEST with this message unless the condition holds. */
    static void require(boolean condition, String message) {
        if (!condition) {
            throw new InvalidRequestException(message);
        }
    }

    /** The error that a client is told for a failed check or stage. */
    static ApiError errorOf(ApiKeys api, Throwable failure) {
        return Errors.maybeUnwrapException(failure) instanceof ApiException refused
                ? new ApiError(Errors.forException(refused), refused.getMessage())
                : new ApiError(LaterReply.errorOf(api, failure));
    }

    /** Replies with the response that {@code work} completes with, or with the one for its error. */
    static <S> void answer(
            ApiKeys api, Supplier<CompletionStage<S>> work, Function<ApiError, S> failed, Reply<S> reply) {
        CompletableFuture.completedFuture(work)
                .thenCompose(Supplier::get)
                .exceptionally(failure -> failed.apply(errorOf(api, failure)))
                .thenAccept(reply::complete);
    }

    /** The security state with every change that was acknowledged before the call, by whichever node. */
    static CompletionStage<SecurityImage> latest(Broker broker) {
        return broker.controller().catchUp(Deadlines.UNTOLD).thenApply(caughtUp -> {
            caughtUp.error().maybeThrow();
            return broker.metadata().image().security();
        });
    }

    /** Commits one event. The stage fails if the controller refuses it. */
    static CompletionStage<Void> commit(Broker broker, SecurityEvent event) {
        return broker.controller()
                .alterSecurity(List.of(List.of(event)), false, Deadlines.UNTOLD)
                .thenAccept(results -> results.get(0).error().maybeThrow());
    }

    /**
     * Commits the valid items of a request in their order, and completes with the result for each item.
     *
     * @param toEvents validates an item and returns its events
     */
    static <T> CompletionStage<Function<T, ApiError>> commitEach(
            Broker broker, Collection<T> items, Function<T, List<SecurityEvent>> toEvents, boolean validateOnly) {
        Map<T, ApiError> errors = new HashMap<>();
        Map<T, List<SecurityEvent>> valid = new LinkedHashMap<>();
        for (T item : items) {
            try {
                valid.put(item, toEvents.apply(item));
            } catch (ApiException invalid) {
                errors.put(item, ApiError.fromThrowable(invalid));
            }
        }
        Function<T, ApiError> resultOf = item -> errors.getOrDefault(item, ApiError.NONE);
        if (valid.isEmpty()) {
            return CompletableFuture.completedFuture(resultOf);
        }
        return broker.controller()
                .alterSecurity(List.copyOf(valid.values()), validateOnly, Deadlines.UNTOLD)
                .thenApply(results -> {
                    Iterator<T> sent = valid.keySet().iterator();
                    results.forEach(result -> errors.put(
                            sent.next(), new ApiError(result.error(), Words.of(result.error(), result.message()))));
                    return resultOf;
                });
    }
}
