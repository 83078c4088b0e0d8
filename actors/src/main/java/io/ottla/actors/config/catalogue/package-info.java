/** The table of all settings: their types, defaults, constraints and documentation. */
@NullMarked
package io.ottla.actors.config.catalogue;

import org.jspecify.annotations.NullMarked;
