/** Watches the actors that a node cannot live without, and its own pauses. */
@NullMarked
package io.ottla.actors.node.vitals;

import org.jspecify.annotations.NullMarked;
