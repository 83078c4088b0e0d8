/**
 * The log of one partition: segments, indexes, recovery, retention, compaction and epochs, in Kafka's own file formats.
 * The package is large because its classes share the log's private state.
 */
@NullMarked
package io.ottla.storage;

import org.jspecify.annotations.NullMarked;
