/**
 * File access: the interface that simulations replace, the cache of open files, atomic writes and the classification of I/O errors.
 *
 * <ul>
 *   <li><em>force</em>: in names, an fsync.
 *   <li><em>gone</em>: a handle whose file is being deleted or replaced. It refuses new users.
 *   <li><em>sweep</em>: a periodic pass that closes idle files.
 *   <li><em>reserve</em>: disk space that users' appends leave free, so that the node can still free space.
 *   <li><em>look, stall</em>: a look samples the disk calls that have not returned. A stall is a call that exceeds the timeout.
 * </ul>
 */
@NullMarked
package io.ottla.storage.disk;

import org.jspecify.annotations.NullMarked;
