/**
 * Compaction decisions: which segments, which records, within how much memory and at what rate. It accesses no files.
 *
 * <ul>
 *   <li><em>clean, dirty</em>: records that an earlier compaction has covered are clean. The later ones are dirty.
 *   <li><em>key map</em>: maps each key of the dirty records to the first offset from which its records are kept ({@link OffsetMap}).
 *   <li><em>delete horizon</em>: the time in a batch's header after which its tombstones or its marker may be removed (KIP-534).
 *   <li><em>group</em>: adjacent segments that are rewritten into one.
 * </ul>
 */
@NullMarked
package io.ottla.storage.compaction;

import org.jspecify.annotations.NullMarked;
