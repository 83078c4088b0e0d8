/** The APIs of streams groups. */
@NullMarked
package io.ottla.protocol.api.streams;

import org.jspecify.annotations.NullMarked;
