/** Starts the parts of a node, and gives them their view of the broker and of the other nodes. */
@NullMarked
package io.ottla.server.parts;

import org.jspecify.annotations.NullMarked;
