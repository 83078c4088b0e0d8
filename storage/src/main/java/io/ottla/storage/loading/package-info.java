/** Opens a log from its folder, with or without a crash before. The package {@code recovery} decides what is kept. */
@NullMarked
package io.ottla.storage.loading;

import org.jspecify.annotations.NullMarked;
