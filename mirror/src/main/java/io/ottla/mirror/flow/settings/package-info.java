/** A flow's file, its settings and the classes that they name. */
@NullMarked
package io.ottla.mirror.flow.settings;

import org.jspecify.annotations.NullMarked;
