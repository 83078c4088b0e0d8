/** A steady clock, and pauses that grow. */
@NullMarked
package io.ottla.actors.time;

import org.jspecify.annotations.NullMarked;
