/** Decompresses records within a bound on their size. */
@NullMarked
package io.ottla.limits.records;

import org.jspecify.annotations.NullMarked;
