/** The Kafka listeners of a node, the addresses that it advertises, and how its parts reach them. */
@NullMarked
package io.ottla.server.listeners;

import org.jspecify.annotations.NullMarked;
