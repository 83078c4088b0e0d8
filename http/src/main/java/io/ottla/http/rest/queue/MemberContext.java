package io.ottla.http.rest.queue;

import io.ottla.clients.BrokerConnections;
import io.ottla.http.rest.queue.state.Leases;
import io.ottla.web.endpoint.HttpError;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * What the parts of one {@link QueueMember} share. Only its thread uses them.
 *
 * @param memberId the id in the share group
 * @param refuse ends all waiting lease requests with an error that is not retriable
 */
record MemberContext(
        QueueId queue,
        String memberId,
        BrokerConnections connections,
        Leases<Holder> leases,
        Consumer<HttpError> refuse) {
    /** The time-out of the requests whose failure ends no lease. */
    static final int SHORT_TIMEOUT_MS = 5_000;

    static final long RETRY_MS = 100;

    /** Who has a lease, and the session to which its lock belongs. */
    record Holder(Worker worker, LeaderSession session) {}

    static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /** Fails the waiting lease requests if the error is not retriable, and returns its message. */
    String failed(Errors error, @Nullable String message) {
        QueueErrors.nonRetriable(queue, error, message).ifPresent(refuse);
        return QueueErrors.messageOf(error, message);
    }

    /** Fails the waiting lease requests if a request's failure is not retriable, and returns its message. */
    String failed(KafkaException failure) {
        QueueErrors.nonRetriable(failure).ifPresent(refuse);
        return String.valueOf(failure.getMessage());
    }
}
