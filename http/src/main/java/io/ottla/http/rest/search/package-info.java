/** Searches in topics, within bounds of time and memory. */
@NullMarked
package io.ottla.http.rest.search;

import org.jspecify.annotations.NullMarked;
