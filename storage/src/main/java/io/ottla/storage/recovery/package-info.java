/**
 * Decides what a start does with a log (safety rule R11). Pure. The cases are listed in {@code docs/internals/disks.md}.
 *
 * <p>A <em>gap</em> is a range of offsets whose records were removed on purpose, such as by a compaction. A <em>hole</em> is a range
 * whose records the log should have and cannot serve. A record is <em>flushed</em> once an fsync has covered it.
 */
@NullMarked
package io.ottla.storage.recovery;

import org.jspecify.annotations.NullMarked;
