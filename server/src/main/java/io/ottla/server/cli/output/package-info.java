/** The streams of a command, and its tables, JSON and phrases. */
@NullMarked
package io.ottla.server.cli.output;

import org.jspecify.annotations.NullMarked;
