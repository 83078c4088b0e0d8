/** Cuts the bytes of a connection into frames, and parses a frame into a request. */
@NullMarked
package io.ottla.protocol.net.frames;

import org.jspecify.annotations.NullMarked;
