/**
 * Decides from heartbeats when a broker is fenced and unfenced, and which time of day most nodes agree on.
 *
 * <ul>
 *   <li><b>Heartbeat</b>: a request from the controller that a node answers. In Apache Kafka the broker sends it.
 *   <li><b>Incarnation</b>: the id of one process of a node. A restart gives a new one.
 *   <li><b>Silence</b>: the time since a process last answered. A broker is fenced when it exceeds {@code ottla.silence.ms}.
 *   <li><b>Tick</b>: the moment at which the controller sends heartbeats. A late tick shows that the controller itself was paused.
 * </ul>
 */
@NullMarked
package io.ottla.actors.controller.state.liveness;

import org.jspecify.annotations.NullMarked;
