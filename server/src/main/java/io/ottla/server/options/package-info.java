/** A node's options, from flags and files, and the settings and roles that follow from them. */
@NullMarked
package io.ottla.server.options;

import org.jspecify.annotations.NullMarked;
