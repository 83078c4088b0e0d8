/** {@code ottla export} and {@code ottla apply}: a cluster as YAML files. */
@NullMarked
package io.ottla.server.cli.apply;

import org.jspecify.annotations.NullMarked;
