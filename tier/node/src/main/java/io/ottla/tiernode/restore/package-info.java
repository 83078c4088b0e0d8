/** A survey reads the store and the cluster. A pure {@link io.ottla.tiernode.restore.RestorePlan} lists the steps, and {@link io.ottla.tiernode.restore.Restore} runs them. */
@NullMarked
package io.ottla.tiernode.restore;

import org.jspecify.annotations.NullMarked;
