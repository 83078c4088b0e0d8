/** The bounds that all parts of a node share: heap, log lines, and what the cluster's level allows. */
@NullMarked
package io.ottla.limits;

import org.jspecify.annotations.NullMarked;
