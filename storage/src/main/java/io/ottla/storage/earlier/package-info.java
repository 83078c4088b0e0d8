/** The files that only earlier releases write. */
@NullMarked
package io.ottla.storage.earlier;

import org.jspecify.annotations.NullMarked;
