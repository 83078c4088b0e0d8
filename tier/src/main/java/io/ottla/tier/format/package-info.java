/** The keys and formats of the objects in the store. They belong to format level 3. */
@NullMarked
package io.ottla.tier.format;

import org.jspecify.annotations.NullMarked;
