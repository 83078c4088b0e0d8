package io.ottla.coordinators.delivery.state;

import io.ottla.coordinators.share.state.DeliveryState;

/**
 * The settings by which a share group's records are delivered.
 *
 * @param lockMs how long a member holds a record
 * @param deliveryLimit after so many deliveries a record has failed
 * @param maxInFlight the most records between the start offset and the last delivered one
 * @param committedOnly whether open and aborted transactions are withheld
 * @param offsetReset {@code earliest}, {@code latest}, or {@code by_duration:} and a duration
 * @param deadLetterTopic where failed records go; empty for nowhere
 * @param copiesRecords whether a dead letter has the record's key, value and headers
 */
public record DeliveryRules(
        int lockMs,
        int deliveryLimit,
        int maxInFlight,
        boolean committedOnly,
        boolean mayRenew,
        String offsetReset,
        String deadLetterTopic,
        boolean copiesRecords) {
    /** Where a record goes that has failed. */
    DeliveryState failedState() {
        return deadLetterTopic.isEmpty() ? DeliveryState.ARCHIVED : DeliveryState.ARCHIVING;
    }
}
