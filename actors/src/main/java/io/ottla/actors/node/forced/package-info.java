/** Which logs a node has forced, so that its replicas stay eligible through a crash (safety rule M13). */
@NullMarked
package io.ottla.actors.node.forced;

import org.jspecify.annotations.NullMarked;
