/**
 * Group state and its transitions: plain objects without actors, clocks, threads or I/O. Commands come in with the
 * time, {@link io.ottla.coordinators.runtime.state.Outcome}s go out, and durable state changes by replaying records
 * alone. The package is large because the kinds of membership share a group's private state.
 */
@NullMarked
package io.ottla.coordinators.group.state;

import org.jspecify.annotations.NullMarked;
