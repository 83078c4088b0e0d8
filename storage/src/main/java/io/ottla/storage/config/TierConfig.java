package io.ottla.storage.config;

/**
 * The settings of one log for tiered storage. A negative limit or lag means none.
 *
 * @param enabled whether the log has a part in the store
 * @param copies whether new segments are copied there
 * @param localRetentionMs age at which a copied segment leaves the disk
 * @param localRetentionBytes size of the local log above which copied segments leave the disk
 * @param copyLagMs age at which a segment is copied
 * @param copyLagBytes a segment is copied once this many bytes follow it
 * @param rollMs age at which the active segment is rolled
 */
public record TierConfig(
        boolean enabled,
        boolean copies,
        long localRetentionMs,
        long localRetentionBytes,
        long copyLagMs,
        long copyLagBytes,
        long rollMs) {
    /** The settings of a log without tiered storage. */
    public static final TierConfig OFF = new TierConfig(false, false, -1, -1, -1, -1, -1);
}
