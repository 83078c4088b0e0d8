/** The stored state of a share partition, and the rules for changing it. */
@NullMarked
package io.ottla.coordinators.share.state;

import org.jspecify.annotations.NullMarked;
