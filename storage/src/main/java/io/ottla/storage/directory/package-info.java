/** A log directory: the logs in it, and those that are moved to it or set aside. */
@NullMarked
package io.ottla.storage.directory;

import org.jspecify.annotations.NullMarked;
