/** {@code ottla produce} and {@code ottla tail}. */
@NullMarked
package io.ottla.server.cli.records;

import org.jspecify.annotations.NullMarked;
