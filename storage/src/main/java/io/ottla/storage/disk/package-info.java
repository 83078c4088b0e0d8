/** Files on a disk: the interface that simulations replace, the open files, atomic writes and the failures of I/O. */
@NullMarked
package io.ottla.storage.disk;

import org.jspecify.annotations.NullMarked;
