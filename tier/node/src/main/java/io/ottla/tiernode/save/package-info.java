/** Saves the cluster's state in the store, at an interval or for a flush. */
@NullMarked
package io.ottla.tiernode.save;

import org.jspecify.annotations.NullMarked;
