/** A connection to another broker: sockets, TLS, the login, and the frames of its responses. */
@NullMarked
package io.ottla.protocol.outbound.connection;

import org.jspecify.annotations.NullMarked;
