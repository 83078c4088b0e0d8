/**
 * Watches the actors that a node cannot run without, and detects pauses of its process.
 *
 * <ul>
 *   <li><b>Vital actor</b>: an actor whose stop terminates the actor system, so that the node restarts.
 *   <li><b>Stall</b>: in this package, a pause or suspension of the whole process, not a hanging disk.
 *   <li><b>Beat</b>: a timer tick that shows that the process is running.
 *   <li><b>Resting</b>: the node holds requests back after a stall, until the controller answers or 1 s has passed.
 * </ul>
 */
@NullMarked
package io.ottla.actors.node.vitals;

import org.jspecify.annotations.NullMarked;
