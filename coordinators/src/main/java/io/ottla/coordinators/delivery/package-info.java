/** Delivers records to share groups: an actor for each group and partition that this node leads, and the members' sessions. */
@NullMarked
package io.ottla.coordinators.delivery;

import org.jspecify.annotations.NullMarked;
