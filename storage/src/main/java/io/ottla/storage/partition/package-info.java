/** The log of one partition, as its single writer uses it. */
@NullMarked
package io.ottla.storage.partition;

import org.jspecify.annotations.NullMarked;
