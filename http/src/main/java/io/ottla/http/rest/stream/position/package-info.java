/** Where a topic stream stands, where it begins, and what it has missed. No I/O. */
@NullMarked
package io.ottla.http.rest.stream.position;

import org.jspecify.annotations.NullMarked;
