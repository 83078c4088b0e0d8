package io.ottla.coordinators.delivery.state;

/**
 * A share partition's records, counted.
 *
 * @param startOffset everything below it is done with
 * @param endOffset the first offset that was never delivered
 * @param complete how many between the two are acknowledged or archived
 * @param held how many members and leases hold now
 * @param leased how many of those are leases
 * @param awaitingDeadLetter how many have failed and are not in the dead-letter queue yet
 * @param behindKey how many wait for an earlier record of their key
 * @param runs how many stretches of records with equal states there are
 */
public record DeliveryTally(
        long startOffset,
        long endOffset,
        long complete,
        long held,
        long leased,
        long delayed,
        long awaitingDeadLetter,
        long behindKey,
        int runs) {
    /** Whether so many records are delayed that no new one is delivered. */
    public boolean isFullOfDelays() {
        return delayed >= DeliveryRules.MAX_DELAYED;
    }

    /** How many new records may be delivered; 0 or less for none. */
    long room(DeliveryRules rules) {
        long inFlight = endOffset - startOffset;
        return Math.min(
                rules.maxInFlight() - (inFlight - complete - delayed - behindKey), DeliveryRules.MAX_DELAYED - delayed);
    }
}
