package io.ottla.http.rest.queue;

import io.ottla.limits.conventions.OwnField;
import org.apache.kafka.common.message.ShareFetchResponseData;

/**
 * What an Ottla leader adds to the response to a fetch.
 *
 * @param areKnown false for Apache Kafka, which adds nothing
 * @param holdsLeases whether the fetched records are to become {@link StoredLease}s
 * @param aloneFromDelivery a fetched record must run alone if its delivery count has reached this
 * @param emptiness why the fetch had no records, if it had none
 */
record LeaderTerms(boolean areKnown, boolean holdsLeases, int aloneFromDelivery, Emptiness emptiness) {
    /** A bit of the request's field: send the acquired records without the rest of their batches. */
    static final byte WANTS_CUT = 1;

    /** A bit of the request's field: the records will become leases that the partition stores. */
    static final byte WANTS_LEASES = 2;

    /** A bit of the request's field: skip the records that must run alone. */
    static final byte IS_BUSY = 4;

    /** A bit of the request's field: a record that workers have always released need not run alone. */
    static final byte TRUSTS_RELEASES = 8;

    /** No broker isolates a record before its third delivery. Where the group's limit is unknown, any later delivery may be the last. */
    private static final int EARLIEST_LAST_DELIVERY = 3;

    static LeaderTerms of(ShareFetchResponseData response) {
        return OwnField.of(response, 0)
                .map(in -> new LeaderTerms(
                        true, in.get() != 0, Math.max(EARLIEST_LAST_DELIVERY, in.getInt()), Emptiness.of(in.get())))
                .orElseGet(() -> new LeaderTerms(false, false, EARLIEST_LAST_DELIVERY, Emptiness.UNKNOWN));
    }
}
