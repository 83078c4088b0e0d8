/** The files in which a log directory stores an offset for each partition. */
@NullMarked
package io.ottla.storage.checkpoint;

import org.jspecify.annotations.NullMarked;
