/** Flows between clusters, and MirrorMaker 2 beside them. */
@NullMarked
package io.ottla.multinode.flow;

import org.jspecify.annotations.NullMarked;
