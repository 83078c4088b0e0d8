/** Checks of the whole repository's sources. */
package io.ottla.multinode.layers;
