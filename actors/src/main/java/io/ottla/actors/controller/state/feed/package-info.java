/** What each node has been sent of the metadata, and the recent events that it may still need. */
@NullMarked
package io.ottla.actors.controller.state.feed;

import org.jspecify.annotations.NullMarked;
