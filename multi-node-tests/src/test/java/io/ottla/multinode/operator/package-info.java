/** An operator grows and shrinks a cluster, changes its hosts, and stops a node that is starting. */
@NullMarked
package io.ottla.multinode.operator;

import org.jspecify.annotations.NullMarked;
