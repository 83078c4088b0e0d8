/** {@code ottla topic}, and the look-up of topics for other commands. */
@NullMarked
package io.ottla.server.cli.topic;

import org.jspecify.annotations.NullMarked;
