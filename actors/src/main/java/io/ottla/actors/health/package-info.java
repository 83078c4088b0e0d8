/** The warnings of a node: work in the background that fails or stands still, and states of the cluster that need an operator. */
@NullMarked
package io.ottla.actors.health;

import org.jspecify.annotations.NullMarked;
