/** {@code ottla dev} and {@code ottla start}, which run nodes. */
@NullMarked
package io.ottla.server.cli.dev;

import org.jspecify.annotations.NullMarked;
