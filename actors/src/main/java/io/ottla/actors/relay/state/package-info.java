/** The decisions of replication through the store. */
@NullMarked
package io.ottla.actors.relay.state;

import org.jspecify.annotations.NullMarked;
