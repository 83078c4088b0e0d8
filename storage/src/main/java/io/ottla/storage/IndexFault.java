package io.ottla.storage;

/**
 * A file that a check found to contradict its log's batches: an index, or the leader epochs.
 *
 * @param reason what is wrong, for people
 * @param rebuilt whether the file is right again
 */
public record IndexFault(String reason, boolean rebuilt) {}
