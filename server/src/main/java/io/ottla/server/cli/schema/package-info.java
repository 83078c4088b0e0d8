/** {@code ottla schema}. */
@NullMarked
package io.ottla.server.cli.schema;

import org.jspecify.annotations.NullMarked;
