/** A node's data folders: finding, locking, formatting and opening them. */
@NullMarked
package io.ottla.server.folders;

import org.jspecify.annotations.NullMarked;
