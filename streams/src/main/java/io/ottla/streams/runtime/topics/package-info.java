/** Checks the topics of an application, creates the internal ones, and reads what earlier runs left in them. */
@NullMarked
package io.ottla.streams.runtime.topics;

import org.jspecify.annotations.NullMarked;
