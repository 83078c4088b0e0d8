/** Compares promoted topics with their sources, which may still take writes. */
@NullMarked
package io.ottla.mirror.link.watch;

import org.jspecify.annotations.NullMarked;
