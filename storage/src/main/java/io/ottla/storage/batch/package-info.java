/**
 * Reads, validates and rewrites record batches of format v2 without creating record objects.
 *
 * <ul>
 *   <li><em>walk, skim</em>: the walk validates every record of a batch. The skim is its fast path for uncompressed records.
 *   <li><em>claim</em>: a length that a batch states about its own content. It is checked before memory is allocated for it.
 *   <li><em>held size</em>: the heap that a batch takes when all its records exist as objects at once.
 * </ul>
 */
@NullMarked
package io.ottla.storage.batch;

import org.jspecify.annotations.NullMarked;
