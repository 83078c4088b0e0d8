/** What the store has of each partition, as the leaders tell it. */
@NullMarked
package io.ottla.tiernode.status;

import org.jspecify.annotations.NullMarked;
