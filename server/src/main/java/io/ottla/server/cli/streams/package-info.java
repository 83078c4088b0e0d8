/** {@code ottla streams}. */
@NullMarked
package io.ottla.server.cli.streams;

import org.jspecify.annotations.NullMarked;
