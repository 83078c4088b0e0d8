/**
 * The state of an open log, its flushes and truncations, and the views that readers get. These words hold in the whole module:
 *
 * <ul>
 *   <li><em>owner, single writer</em>: the one thread at a time that changes a log. Readers on other threads use an immutable {@link LogView}.
 *   <li><em>active, sealed</em>: the last segment, which takes the appends, is active. All earlier segments are sealed.
 *   <li><em>force, cut</em>: in names, an fsync and a truncation. A record is <em>flushed</em> once an fsync has covered it.
 *   <li><em>durable log</em>: a log with {@code flush.messages=1}, whose records are acknowledged only after an fsync.
 *   <li><em>gap</em>: offsets whose records were removed on purpose, such as by compaction. Readers skip a gap.
 *   <li><em>hole</em>: offsets whose records the log should have but cannot serve. A read in a hole fails.
 *   <li><em>notes</em>: what a log stores beside Kafka's files, such as segment sizes, holes and gaps ({@link LogNotes}).
 *   <li><em>survey, repair, salvage</em>: a survey finds holes, a repair fills them from other replicas, and a salvage accepts their loss.
 *   <li><em>stray log</em>: a folder with records that were <em>set aside</em> instead of deleted, so that an operator can still read them.
 *   <li><em>stamp</em>: an empty file that ties entries of the write-ahead log to one segment ({@code SegmentStamp}).
 *   <li><em>store, local start</em>: the store is tiered storage. The local start is the first offset that is read from the disk.
 * </ul>
 */
@NullMarked
package io.ottla.storage;

import org.jspecify.annotations.NullMarked;
