/**
 * The inputs and results of an append to a log.
 *
 * <ul>
 *   <li><em>origin</em>: the source of a leader's append, a client or a coordinator. It decides which checks apply.
 *   <li><em>rejection</em>: an expected refusal, returned as a value with a Kafka error code. Nothing was written.
 * </ul>
 */
@NullMarked
package io.ottla.storage.append;

import org.jspecify.annotations.NullMarked;
