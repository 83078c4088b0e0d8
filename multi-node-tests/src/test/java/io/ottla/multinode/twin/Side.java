package io.ottla.multinode.twin;

import io.ottla.multinode.harness.Wire;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/** One of the two brokers as one run sees it. */
record Side(String broker, Wire wire, Names names) {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    /** A coordinator is loading or is ending a transaction. Every client sends its request again. */
    private static final Set<Errors> PASSING = Set.of(
            Errors.COORDINATOR_LOAD_IN_PROGRESS,
            Errors.COORDINATOR_NOT_AVAILABLE,
            Errors.NOT_COORDINATOR,
            Errors.CONCURRENT_TRANSACTIONS);

    /** Sends a request, and again for as long as a coordinator is busy. */
    <R extends ApiMessage> Response<R> call(Class<R> type, int version, ApiMessage request) {
        return await(
                "serve " + ApiKeys.forId(request.apiKey()),
                () -> once(type, (short) version, request),
                response -> Collections.disjoint(response.errors(), PASSING));
    }

    /** Returns the first value that meets the condition. A broker that never gets there differs. */
    <T> T await(String what, Supplier<T> value, Predicate<T> condition) {
        T first = value.get();
        if (condition.test(first)) {
            return first;
        }
        try {
            return Awaitility.await()
                    .pollInSameThread()
                    .pollInterval(Duration.ofMillis(5))
                    .atMost(PATIENCE)
                    .until(value::get, condition);
        } catch (ConditionTimeoutException late) {
            throw new Difference(
                    broker + " did not " + what + " within " + PATIENCE.toSeconds() + " s: " + value.get(), late);
        }
    }

    private <R extends ApiMessage> Response<R> once(Class<R> type, short version, ApiMessage request) {
        try {
            return new Response<>(request, type.cast(wire.call(request, version)), version);
        } catch (IOException failure) {
            throw new Difference(
                    broker + " did not answer " + ApiKeys.forId(request.apiKey()) + ": " + failure, failure);
        }
    }
}
