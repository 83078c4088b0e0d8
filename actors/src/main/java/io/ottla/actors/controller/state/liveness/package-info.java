/** Decides from heartbeats when a broker is fenced. */
@NullMarked
package io.ottla.actors.controller.state.liveness;

import org.jspecify.annotations.NullMarked;
