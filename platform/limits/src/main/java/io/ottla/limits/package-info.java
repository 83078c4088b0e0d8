/** The bounds that all ports of a node share: heap and log lines. */
@NullMarked
package io.ottla.limits;

import org.jspecify.annotations.NullMarked;
