/** The metadata of tiered storage: which store the cluster uses, and one pointer into it for each tiered partition. */
@NullMarked
package io.ottla.actors.metadata.tier;

import org.jspecify.annotations.NullMarked;
