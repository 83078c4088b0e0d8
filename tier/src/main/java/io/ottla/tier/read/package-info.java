/** Reads from the store: manifests and summaries, the cache of records, searches by time. */
@NullMarked
package io.ottla.tier.read;

import org.jspecify.annotations.NullMarked;
