/** What every step of a node's start uses: its failure, its waits, and the closing of what it has opened. */
@NullMarked
package io.ottla.server.lifecycle;

import org.jspecify.annotations.NullMarked;
