/** {@code ottla profile}. */
@NullMarked
package io.ottla.server.cli.profile;

import org.jspecify.annotations.NullMarked;
