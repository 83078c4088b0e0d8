/** Finds the records of a topic in order of time. */
@NullMarked
package io.ottla.records.search;

import org.jspecify.annotations.NullMarked;
