/** Answers questions about an instance: its stores, the hosts of keys, and its status. */
@NullMarked
package io.ottla.streams.runtime.query;

import org.jspecify.annotations.NullMarked;
