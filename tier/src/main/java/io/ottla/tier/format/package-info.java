/** The keys and formats of the objects in the store. */
@NullMarked
package io.ottla.tier.format;

import org.jspecify.annotations.NullMarked;
