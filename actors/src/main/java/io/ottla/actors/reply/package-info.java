/** How an actor answers a request on the data path. */
@NullMarked
package io.ottla.actors.reply;

import org.jspecify.annotations.NullMarked;
