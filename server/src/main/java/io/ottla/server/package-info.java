/** Assembles a node from the other modules, starts it and stops it. */
@NullMarked
package io.ottla.server;

import org.jspecify.annotations.NullMarked;
