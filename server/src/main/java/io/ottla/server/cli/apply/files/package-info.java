/** Reads and writes the YAML files. */
@NullMarked
package io.ottla.server.cli.apply.files;

import org.jspecify.annotations.NullMarked;
