/** {@code ottla mirror}, for links and flows. */
@NullMarked
package io.ottla.server.cli.mirror;

import org.jspecify.annotations.NullMarked;
