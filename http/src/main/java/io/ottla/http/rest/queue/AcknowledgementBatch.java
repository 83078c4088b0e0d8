package io.ottla.http.rest.queue;

import io.ottla.http.rest.queue.state.Leases.Lease;
import io.ottla.http.rest.queue.state.Leases.Place;
import io.ottla.web.endpoint.HttpError;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.AcknowledgeType;

/**
 * An acknowledgement of the offsets from {@code first} to {@code lastOffset}.
 *
 * @param type the number of an {@link AcknowledgeType}, 0 for a gap, or {@link #UNUSED}
 * @param lease empty if no worker has the records
 * @param result for a renewal the lease's new duration, otherwise 0; or an {@link HttpError}
 */
record AcknowledgementBatch(
        Place first, long lastOffset, byte type, Optional<Lease> lease, CompletableFuture<Integer> result) {
    /** Ottla's own type for records that no worker has seen. Their delivery does not count. */
    static final byte UNUSED = 100;

    static AcknowledgementBatch of(Lease lease, AcknowledgeType type) {
        return new AcknowledgementBatch(
                lease.place(), lease.place().offset(), type.id, Optional.of(lease), new CompletableFuture<>());
    }

    static AcknowledgementBatch gap(Place first, long lastOffset) {
        return new AcknowledgementBatch(first, lastOffset, (byte) 0, Optional.empty(), new CompletableFuture<>());
    }

    /** Returns records that no worker has got to their partition. Their delivery does not count. */
    static AcknowledgementBatch unused(Place first, long lastOffset) {
        return new AcknowledgementBatch(first, lastOffset, UNUSED, Optional.empty(), new CompletableFuture<>());
    }

    boolean renews() {
        return type == AcknowledgeType.RENEW.id;
    }

    void refuse(HttpError refusal) {
        result.completeExceptionally(refusal);
    }

    /** Releases records that the node cannot read. Their delivery counts, so that they reach the delivery limit. */
    static AcknowledgementBatch failed(Place first, long lastOffset) {
        return new AcknowledgementBatch(
                first, lastOffset, AcknowledgeType.RELEASE.id, Optional.empty(), new CompletableFuture<>());
    }
}
