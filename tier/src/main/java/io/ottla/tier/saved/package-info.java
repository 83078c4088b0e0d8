/** The cluster's state beside its records, as it lies in the store. Every class here waits for the store. */
@NullMarked
package io.ottla.tier.saved;

import org.jspecify.annotations.NullMarked;
