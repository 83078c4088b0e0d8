/** Writes to the store and deletes from it. Every class here waits for the store, and runs on a thread of its own. */
@NullMarked
package io.ottla.tier.copy;

import org.jspecify.annotations.NullMarked;
