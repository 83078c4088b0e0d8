/** The threads that process and commit, and their supervisor. */
@NullMarked
package io.ottla.streams.runtime.thread;

import org.jspecify.annotations.NullMarked;
