/** Checks the objects of the store, and makes damaged manifests anew. */
@NullMarked
package io.ottla.tiernode.repair;

import org.jspecify.annotations.NullMarked;
