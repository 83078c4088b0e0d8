/** Prints segments and their indexes, for {@code ottla log dump}. */
@NullMarked
package io.ottla.storage.dump;

import org.jspecify.annotations.NullMarked;
