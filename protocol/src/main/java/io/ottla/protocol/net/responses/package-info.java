/** Encodes responses, and writes them in the order of their requests. */
@NullMarked
package io.ottla.protocol.net.responses;

import org.jspecify.annotations.NullMarked;
