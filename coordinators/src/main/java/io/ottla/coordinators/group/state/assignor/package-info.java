/** The server-side partition assignors for consumer groups (KIP-848), with their inputs and outputs. Pure functions. */
@NullMarked
package io.ottla.coordinators.group.state.assignor;

import org.jspecify.annotations.NullMarked;
