/** What a node needs from the modules above it: its coordinators and its connections to other nodes. */
@NullMarked
package io.ottla.actors.node.extension;

import org.jspecify.annotations.NullMarked;
