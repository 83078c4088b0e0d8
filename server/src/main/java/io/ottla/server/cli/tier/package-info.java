/** {@code ottla tier}. */
@NullMarked
package io.ottla.server.cli.tier;

import org.jspecify.annotations.NullMarked;
