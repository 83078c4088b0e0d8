package io.ottla.coordinators.transaction;

/**
 * One try to have another node write a marker (safety rule G6). A request that its sender has given up may still arrive. With transactions
 * of version 1 it would then end the producer's next transaction, which has the same epochs.
 *
 * @param sender drawn by the sending node at its start
 * @param failures how many of that sender's markers had failed; a later try of the same marker has more
 * @param leaderEpoch in which the sender saw the addressee lead the partition
 */
public record MarkerAttempt(long sender, long failures, int leaderEpoch) {}
