/** Compares the store with the metadata, and finds what a restore brings back. Every class here waits for the store. */
@NullMarked
package io.ottla.tier.restore;

import org.jspecify.annotations.NullMarked;
