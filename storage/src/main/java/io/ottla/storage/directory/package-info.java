/**
 * A log directory: the logs in it, and those that are moved to it or set aside.
 *
 * <ul>
 *   <li><em>found log</em>: a partition's folder in the directory, whether or not its log is open.
 *   <li><em>future log, copy</em>: the copy of a log that is moving here from another log directory (KIP-113).
 *   <li><em>second log</em>: a duplicate log of a partition on one node. The <em>move number</em> shows which of them is newer.
 *   <li><em>stray log</em>: a folder that is <em>set aside</em> under a {@code -stray} name, such as a log that no replica claims.
 *   <li><em>cut tail</em>: a stray log with committed records that a replica has truncated.
 * </ul>
 */
@NullMarked
package io.ottla.storage.directory;

import org.jspecify.annotations.NullMarked;
