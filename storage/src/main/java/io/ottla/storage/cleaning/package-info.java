/** Carries a compaction out. The package {@code compaction} decides what is kept. */
@NullMarked
package io.ottla.storage.cleaning;

import org.jspecify.annotations.NullMarked;
