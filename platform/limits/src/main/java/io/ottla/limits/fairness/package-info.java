/** How principals divide threads, memory and bytes. */
@NullMarked
package io.ottla.limits.fairness;

import org.jspecify.annotations.NullMarked;
