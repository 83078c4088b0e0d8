/** The decisions of a mirrored partition's leader, without actors, clocks or I/O. */
@NullMarked
package io.ottla.actors.partition.state.mirror;

import org.jspecify.annotations.NullMarked;
