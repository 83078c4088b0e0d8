/** What the controller does unasked: it heals partitions, returns leaderships and finishes decommissions. */
@NullMarked
package io.ottla.actors.controller.state.upkeep;

import org.jspecify.annotations.NullMarked;
