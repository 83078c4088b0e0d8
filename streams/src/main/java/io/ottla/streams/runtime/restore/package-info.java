/** The tasks' local state: its files, and the thread that brings it up to date from the changelogs. */
@NullMarked
package io.ottla.streams.runtime.restore;

import org.jspecify.annotations.NullMarked;
