/**
 * Decides what recovery does with a log (safety rule R11). Pure. The cases are listed in {@code docs/internals/disks.md}.
 *
 * <ul>
 *   <li><em>gap</em>: offsets whose records were removed on purpose, such as by compaction.
 *   <li><em>hole</em>: offsets whose records the log should have but cannot serve.
 *   <li><em>flushed</em>: covered by an fsync.
 *   <li><em>notes</em>: the segment sizes, holes and gaps that the log has stored beside Kafka's files.
 *   <li><em>finding, note, place</em>: what the files, the notes and the checkpoints show for a range. Together they select its case.
 *   <li><em>set aside</em>: moved into a stray log, a folder that an operator can still read, instead of deleted.
 * </ul>
 */
@NullMarked
package io.ottla.storage.recovery;

import org.jspecify.annotations.NullMarked;
