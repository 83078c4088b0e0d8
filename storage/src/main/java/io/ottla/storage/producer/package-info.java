/**
 * A partition's state for idempotent and transactional producers (KIP-98).
 *
 * <ul>
 *   <li><em>marker</em>: the control batch that commits or aborts a transaction.
 *   <li><em>duplicate, repeated</em>: a retry of one of a producer's last five batches is a duplicate. A retry of an older one is repeated.
 *   <li><em>silent</em>: in names, a producer that has been idle for a given time.
 *   <li><em>snapshot</em>: a file with the state of all producers at one offset.
 * </ul>
 */
@NullMarked
package io.ottla.storage.producer;

import org.jspecify.annotations.NullMarked;
