package io.ottla.coordinators.share.state;

/**
 * What is stored of records beside their state.
 *
 * @param untilMs when their lease or their delay ends, wall clock; 0 without either
 * @param lease the number of the lease that holds them; 0 without one
 * @param reason why a worker has rejected them, until their dead letters are written
 * @param onlyReleased whether a worker has released them after each of their deliveries
 * @param letter says from which dead letter a record was redriven; 0 if it was not
 */
public record Note(long untilMs, long lease, String reason, boolean onlyReleased, long letter) {
    /** Says nothing. */
    public static final Note NONE = new Note(0, 0, "", false, 0);
}
