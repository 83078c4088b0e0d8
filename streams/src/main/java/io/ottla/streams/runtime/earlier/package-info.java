/** Finds out how the application ran before: under which library, with which layout, placement of keys and stores. */
@NullMarked
package io.ottla.streams.runtime.earlier;

import org.jspecify.annotations.NullMarked;
