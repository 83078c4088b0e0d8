/** Finding damage in logs, and repairing it from other replicas (safety rule R11). */
@NullMarked
package io.ottla.actors.checking;

import org.jspecify.annotations.NullMarked;
