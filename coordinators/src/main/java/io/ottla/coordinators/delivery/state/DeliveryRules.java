package io.ottla.coordinators.delivery.state;

import io.ottla.coordinators.share.state.DeliveryState;

/**
 * The settings by which a share group's records are delivered.
 *
 * @param lockMs how long a member holds a record
 * @param deliveryLimit after so many deliveries a record has failed
 * @param maxInFlight the most unfinished records that are not delayed, and wait for no key
 * @param committedOnly whether open and aborted transactions are withheld
 * @param offsetReset {@code earliest}, {@code latest}, or {@code by_duration:} and a duration
 * @param letters where failed records go
 * @param backoffMs the delay after a record's first failed delivery. It doubles with each further one, up to {@code maxBackoffMs}
 * @param httpBackoffMs the same after an HTTP worker's release that names no delay
 * @param byKey whether a record waits for the earlier records of its key
 */
public record DeliveryRules(
        int lockMs,
        int deliveryLimit,
        int maxInFlight,
        boolean committedOnly,
        boolean mayRenew,
        String offsetReset,
        LetterRules letters,
        int backoffMs,
        int httpBackoffMs,
        int maxBackoffMs,
        boolean byKey) {
    /** While so many records of a partition are delayed, it delivers no new ones. Those that are out may still be delayed. */
    static final int MAX_DELAYED = 10_000;

    /** No record is kept apart from others before it has failed so often. */
    static final int FIRST_THROTTLED_COUNT = 2;

    private static final int MOST_DOUBLINGS = 30;

    /** Whether a record that has failed so often is delivered alone, for the last time. */
    boolean isAloneAfter(int deliveries) {
        return deliveries >= Math.max(FIRST_THROTTLED_COUNT, deliveryLimit - 1);
    }

    long backoffMsAfter(int deliveries) {
        return doubled(backoffMs, deliveries);
    }

    long httpBackoffMsAfter(int deliveries) {
        return doubled(httpBackoffMs, deliveries);
    }

    private long doubled(int firstMs, int deliveries) {
        return Math.min(Math.max(firstMs, maxBackoffMs), (long) firstMs << Math.min(MOST_DOUBLINGS, deliveries - 1));
    }

    /** Where a record goes that has failed. */
    DeliveryState failedState() {
        return letters.areWritten() ? DeliveryState.ARCHIVING : DeliveryState.ARCHIVED;
    }
}
