/** How an actor answers a request on the data path, and how a caller reads a failed answer. */
@NullMarked
package io.ottla.actors.reply;

import org.jspecify.annotations.NullMarked;
