/** One fsync for the newest records of all durable logs of a directory, and their replay after a power failure. */
@NullMarked
package io.ottla.storage.writeahead;

import org.jspecify.annotations.NullMarked;
