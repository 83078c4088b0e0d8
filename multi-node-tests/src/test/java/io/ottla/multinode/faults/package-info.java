/** The fault run: a {@code Plan} draws {@code Act}s from a seed, and {@code FaultRun} does them to a cluster under load. */
@NullMarked
package io.ottla.multinode.faults;

import org.jspecify.annotations.NullMarked;
