/**
 * The controller's decisions: each turns a command and the metadata into events. They use no actors, I/O or clocks.
 *
 * <ul>
 *   <li><b>Image</b>: the metadata after some event. Its <b>sequence number</b> is the number of that event.
 *   <li><b>Journal</b>: the replicated log of the events. The nodes that store it are the <b>voters</b>. What is "not journaled" is lost
 *       with the controller, and the next one learns it anew.
 *   <li><b>Process</b>: one run of a node, identified by its incarnation id.
 *   <li><b>Level</b>: the value of the feature {@code ottla.version}, which decides the formats that the cluster may write. A process
 *       <b>reads</b> a level if its version understands those formats.
 *   <li><b>Healing</b>: giving a partition the replicas that it should have. A <b>repair</b> restores the bytes of a damaged log.
 *   <li><b>Link</b>: the connection to a source cluster. A <b>mirror</b> is a topic that is copied over a link.
 *   <li><b>Store</b>: the object store of tiered storage.
 * </ul>
 */
@NullMarked
package io.ottla.actors.controller.state;

import org.jspecify.annotations.NullMarked;
