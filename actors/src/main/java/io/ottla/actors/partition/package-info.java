/**
 * One replica of a partition: its actor, its roles, and the view that readers see. The package is large because the roles
 * share the replica's private state.
 */
@NullMarked
package io.ottla.actors.partition;

import org.jspecify.annotations.NullMarked;
