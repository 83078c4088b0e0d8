package io.ottla.http.rest.queue;

import io.ottla.clients.OwnField;
import org.apache.kafka.common.message.ShareFetchResponseData;

/**
 * What Ottla's leaders add to the answer to a fetch.
 *
 * @param areTold false for an older leader, and for Apache Kafka
 * @param holdsLeases whether the fetched records are to become {@link StoredLease}s
 * @param lastDelivery a record is handed out alone from this delivery on
 * @param emptiness why the fetch had no records, if it had none
 */
record LeaderTerms(boolean areTold, boolean holdsLeases, int lastDelivery, Emptiness emptiness) {
    /** The bits of the request's field: records without the rest of their batches, leases that the partition holds, and no last deliveries. */
    static final byte WANTS_CUT = 1;

    static final byte WANTS_LEASES = 2;
    static final byte IS_BUSY = 4;

    /** A broker keeps no record apart before its third delivery. Without the group's limit, any later one may be the last. */
    private static final int EARLIEST_LAST_DELIVERY = 3;

    static LeaderTerms of(ShareFetchResponseData response) {
        return OwnField.of(response)
                .map(in -> new LeaderTerms(
                        true, in.get() != 0, Math.max(EARLIEST_LAST_DELIVERY, in.getInt()), Emptiness.of(in.get())))
                .orElseGet(() -> new LeaderTerms(false, false, EARLIEST_LAST_DELIVERY, Emptiness.UNKNOWN));
    }
}
