/** What tiered storage changes in a log, and the segments that it loads from the store. */
@NullMarked
package io.ottla.storage.tiering;

import org.jspecify.annotations.NullMarked;
