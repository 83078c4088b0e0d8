/** What the controller does unasked: it returns leaderships to their preferred replicas. */
@NullMarked
package io.ottla.actors.controller.state.upkeep;

import org.jspecify.annotations.NullMarked;
