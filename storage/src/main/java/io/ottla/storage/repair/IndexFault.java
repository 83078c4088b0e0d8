package io.ottla.storage.repair;

/**
 * A file that a check found to contradict its log's batches: an index, or the leader epochs.
 *
 * @param reason what is wrong, for an operator
 * @param rebuilt whether the file has been rebuilt
 */
public record IndexFault(String reason, boolean rebuilt) {}
