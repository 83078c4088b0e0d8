/** Replication through the store: leaders put new records into objects, and followers in other racks load them (safety rule R15). */
@NullMarked
package io.ottla.actors.relay;

import org.jspecify.annotations.NullMarked;
