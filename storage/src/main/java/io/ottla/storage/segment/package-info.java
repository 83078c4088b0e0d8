/** One segment of a log: its files, their names and its indexes. */
@NullMarked
package io.ottla.storage.segment;

import org.jspecify.annotations.NullMarked;
