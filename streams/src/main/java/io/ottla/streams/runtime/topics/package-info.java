/** Checks the topics of an application, and creates the internal ones. */
@NullMarked
package io.ottla.streams.runtime.topics;

import org.jspecify.annotations.NullMarked;
