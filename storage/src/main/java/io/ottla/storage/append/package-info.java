/** Who appends to a log, and what becomes of it. */
@NullMarked
package io.ottla.storage.append;

import org.jspecify.annotations.NullMarked;
