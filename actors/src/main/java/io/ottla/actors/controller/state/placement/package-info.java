/** Chooses the brokers for new replicas, by rack, load and disk space. */
@NullMarked
package io.ottla.actors.controller.state.placement;

import org.jspecify.annotations.NullMarked;
