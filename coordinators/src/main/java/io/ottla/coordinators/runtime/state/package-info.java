/**
 * The interfaces between the coordinator runtime and its state machines, which decide commands and change state by
 * replaying records. Plain objects without actors, clocks, threads or I/O.
 */
@NullMarked
package io.ottla.coordinators.runtime.state;

import org.jspecify.annotations.NullMarked;
