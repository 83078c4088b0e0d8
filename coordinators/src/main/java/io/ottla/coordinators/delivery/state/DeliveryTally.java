package io.ottla.coordinators.delivery.state;

import io.ottla.coordinators.share.state.DeliveryState;

/**
 * A share partition's records, counted.
 *
 * @param startOffset everything below it is done with
 * @param endOffset the first offset that was never delivered
 * @param complete how many between the two are acknowledged or archived
 * @param held how many members and leases hold now
 * @param leased how many of those are leases
 * @param awaitingDeadLetter how many have failed and are not in the dead-letter queue yet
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
        int runs) {
    static DeliveryTally of(InFlight records) {
        long complete = 0;
        long held = 0;
        long leased = 0;
        long delayed = 0;
        long failed = 0;
        for (Run run : records.runs()) {
            complete += run.state().isFinal() ? run.size() : 0;
            held += run.state() == DeliveryState.ACQUIRED ? run.size() : 0;
            leased += run.standing().isLeased() ? run.size() : 0;
            delayed += run.standing().isDelayed() ? run.size() : 0;
            failed += run.state() == DeliveryState.ARCHIVING ? run.size() : 0;
        }
        return new DeliveryTally(
                records.start(),
                records.end(),
                complete,
                held,
                leased,
                delayed,
                failed,
                records.runs().size());
    }

    /** How many new records may be delivered; 0 or less for none. */
    long room(DeliveryRules rules) {
        long inFlight = endOffset - startOffset;
        return rules.storesLeases()
                ? Math.min(rules.maxInFlight() - (inFlight - complete - delayed), DeliveryRules.MAX_DELAYED - delayed)
                : rules.maxInFlight() - inFlight;
    }
}
