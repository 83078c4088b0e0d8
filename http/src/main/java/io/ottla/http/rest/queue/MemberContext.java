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
 * @param refuse ends all waiting lease requests with an error that trying again does not mend
 */
record MemberContext(
        QueueId queue,
        String memberId,
        BrokerConnections connections,
        Leases<Holder> leases,
        Consumer<HttpError> refuse) {
    /** For requests whose failure loses no lease. */
    static final int SHORT_TIMEOUT_MS = 5_000;

    static final long RETRY_MS = 100;

    /** Who has a lease, and the session to which its lock belongs. */
    record Holder(Worker worker, LeaderSession session) {}

    static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /** Refuses the waiting lease requests if the error lasts, and returns its words. */
    String failed(Errors error, @Nullable String message) {
        QueueErrors.lasting(queue, error, message).ifPresent(refuse);
        return QueueErrors.words(error, message);
    }

    /** The same for a request that got no answer. */
    String failed(KafkaException failure) {
        QueueErrors.lasting(failure).ifPresent(refuse);
        return String.valueOf(failure.getMessage());
    }
}
