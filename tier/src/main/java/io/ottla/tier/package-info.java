/** Tiered storage on a node: {@link io.ottla.tier.Tiers} is the way in. */
@NullMarked
package io.ottla.tier;

import org.jspecify.annotations.NullMarked;
