/** {@code ottla user}, {@code ottla acl} and {@code ottla quota}. */
@NullMarked
package io.ottla.server.cli.access;

import org.jspecify.annotations.NullMarked;
