/** The operator's side of tiered storage and the backup: the part, and its endpoints. */
@NullMarked
package io.ottla.tiernode;

import org.jspecify.annotations.NullMarked;
