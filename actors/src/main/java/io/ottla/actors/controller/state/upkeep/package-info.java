/**
 * The controller's periodic work on leaderships and ELRs. It moves no replica.
 *
 * <ul>
 *   <li><b>Tend</b>: one pass of that work, about once a second.
 *   <li><b>Leader balance</b>: electing the preferred replicas that are in the ISR again.
 *   <li><b>Store</b>: the object store of tiered storage. A <b>hand-over</b> moves leaderships off a broker that cannot use it.
 * </ul>
 */
@NullMarked
package io.ottla.actors.controller.state.upkeep;

import org.jspecify.annotations.NullMarked;
