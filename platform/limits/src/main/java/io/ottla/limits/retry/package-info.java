/** The pauses between retries. */
@NullMarked
package io.ottla.limits.retry;

import org.jspecify.annotations.NullMarked;
