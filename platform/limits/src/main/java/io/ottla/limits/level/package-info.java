/** What each format level of a cluster allows. */
@NullMarked
package io.ottla.limits.level;

import org.jspecify.annotations.NullMarked;
