/** {@code ottla partition}, {@code ottla transaction} and {@code ottla log}. */
@NullMarked
package io.ottla.server.cli.partition;

import org.jspecify.annotations.NullMarked;
