package io.ottla.http.rest.queue;

import io.ottla.http.rest.queue.state.Leases.Lease;
import io.ottla.http.rest.queue.state.Leases.Place;
import io.ottla.web.endpoint.HttpError;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.AcknowledgeType;

/**
 * What a member says about the offsets from {@code first} to {@code lastOffset}.
 *
 * @param type the number of an {@link AcknowledgeType}, 0 for a gap, or {@link #UNUSED}
 * @param lease empty if no worker has the records
 * @param result for a renewal the lease's new duration, otherwise 0; or an {@link HttpError}
 */
record Verdict(Place first, long lastOffset, byte type, Optional<Lease> lease, CompletableFuture<Integer> result) {
    /** Ottla's own type for records that no worker has seen. Their delivery does not count. */
    static final byte UNUSED = 100;

    static Verdict of(Lease lease, AcknowledgeType type) {
        return new Verdict(
                lease.place(), lease.place().offset(), type.id, Optional.of(lease), new CompletableFuture<>());
    }

    static Verdict gap(Place first, long lastOffset) {
        return new Verdict(first, lastOffset, (byte) 0, Optional.empty(), new CompletableFuture<>());
    }

    /** Gives back records that no worker takes. */
    static Verdict release(Place first, long lastOffset) {
        return new Verdict(first, lastOffset, UNUSED, Optional.empty(), new CompletableFuture<>());
    }

    boolean renews() {
        return type == AcknowledgeType.RENEW.id;
    }

    void refuse(HttpError refusal) {
        result.completeExceptionally(refusal);
    }
}
