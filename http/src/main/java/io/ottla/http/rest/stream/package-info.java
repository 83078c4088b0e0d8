/** Records as streaming responses: server-sent events, JSON lines and WebSocket messages. */
@NullMarked
package io.ottla.http.rest.stream;

import org.jspecify.annotations.NullMarked;
