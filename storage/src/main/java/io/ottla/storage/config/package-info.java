/**
 * The settings of one log.
 *
 * <ul>
 *   <li><em>durable</em>: a log with {@code flush.messages=1}, whose records are acknowledged only after an fsync.
 *   <li><em>store</em>: tiered storage.
 *   <li><em>service topic</em>: a topic that holds the state of the cluster's own services.
 * </ul>
 */
@NullMarked
package io.ottla.storage.config;

import org.jspecify.annotations.NullMarked;
