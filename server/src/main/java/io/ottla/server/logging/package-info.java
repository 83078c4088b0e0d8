/** The log of the process. */
@NullMarked
package io.ottla.server.logging;

import org.jspecify.annotations.NullMarked;
