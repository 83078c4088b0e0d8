/** The memory for requests: its budgets, and the queue of connections that wait for it. */
@NullMarked
package io.ottla.protocol.net.memory;

import org.jspecify.annotations.NullMarked;
