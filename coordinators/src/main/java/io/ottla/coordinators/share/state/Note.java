package io.ottla.coordinators.share.state;

/**
 * What is stored of records beside their state, from level 4.
 *
 * @param untilMs when their lease or their delay ends, wall clock; 0 without either
 * @param lease the number of the lease that holds them; 0 without one
 * @param reason why a worker has rejected them, until their dead letters are written
 */
public record Note(long untilMs, long lease, String reason) {
    /** Says nothing. */
    public static final Note NONE = new Note(0, 0, "");
}
