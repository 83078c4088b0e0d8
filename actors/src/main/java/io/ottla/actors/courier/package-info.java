/** Sends a node's periodic messages to each other member in one bundle for each interval. */
@NullMarked
package io.ottla.actors.courier;

import org.jspecify.annotations.NullMarked;
