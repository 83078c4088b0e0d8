/** The checks behind a node's readiness, and the check before a stop. */
@NullMarked
package io.ottla.server.health;

import org.jspecify.annotations.NullMarked;
