/** Reads the folders of earlier releases. */
@NullMarked
package io.ottla.actors.earlier;

import org.jspecify.annotations.NullMarked;
