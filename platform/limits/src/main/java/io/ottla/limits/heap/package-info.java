/** The one account of a process's heap, and the things that are sized for it. */
@NullMarked
package io.ottla.limits.heap;

import org.jspecify.annotations.NullMarked;
