/** Object stores: their interface, and the store in a directory. */
@NullMarked
package io.ottla.tier.store;

import org.jspecify.annotations.NullMarked;
