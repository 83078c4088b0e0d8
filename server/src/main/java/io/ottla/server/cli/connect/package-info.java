/** {@code ottla connect}. */
@NullMarked
package io.ottla.server.cli.connect;

import org.jspecify.annotations.NullMarked;
