/** Reads, checks and changes a cluster, with a {@link io.ottla.server.cli.apply.cluster.Section} for each kind of item. */
@NullMarked
package io.ottla.server.cli.apply.cluster;

import org.jspecify.annotations.NullMarked;
