package io.ottla.protocol.api;

/**
 * The quota decisions that only a request's handler can ask for. The throttle time of the response and the muting of
 * the connection follow without the handler. Thread-safe.
 */
public interface RequestQuota {
    /** The quota of a request to which no limit applies. */
    RequestQuota NONE = new RequestQuota() {};

    /** The most bytes that one Fetch response can carry without exceeding the quota by itself. */
    default int maxFetchBytes() {
        return Integer.MAX_VALUE;
    }

    /** Charges the record bytes of a Fetch response. If false, nothing is charged and the response must be empty. */
    default boolean admitFetch(long bytes) {
        return true;
    }

    /** Charges the record bytes of a ShareFetch response. Its records are locked already, so it is sent in any case. */
    default void chargeFetch(long bytes) {}

    /** Charges partitions to be created or deleted. If false, their topic fails with THROTTLING_QUOTA_EXCEEDED. */
    default boolean admitMutation(int partitions) {
        return true;
    }
}
