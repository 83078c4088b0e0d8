/** {@code ottla cluster} and {@code ottla setting}. */
@NullMarked
package io.ottla.server.cli.cluster;

import org.jspecify.annotations.NullMarked;
