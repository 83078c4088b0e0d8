/** One node of the broker: it registers at the controller, receives the metadata, and starts and stops its replicas. */
@NullMarked
package io.ottla.actors.node;

import org.jspecify.annotations.NullMarked;
