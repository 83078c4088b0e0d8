/** The operator's side of tiered storage: status, check, restore, and the saving of the cluster's state. */
@NullMarked
package io.ottla.tiernode;

import org.jspecify.annotations.NullMarked;
