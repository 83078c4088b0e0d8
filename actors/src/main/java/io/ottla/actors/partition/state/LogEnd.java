package io.ottla.actors.partition.state;

/**
 * How far the leader's own log goes.
 *
 * @param endOffset the offset that the next record gets
 * @param safeEnd all records below it are as durable on this replica as the topic requires: in the page cache, or fsynced
 */
public record LogEnd(long endOffset, long safeEnd) {}
