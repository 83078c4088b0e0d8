/** Fetches mirrored partitions from other clusters, as a consumer. Only {@code SourceActor} and its owner know Akka. */
@NullMarked
package io.ottla.protocol.mirror;

import org.jspecify.annotations.NullMarked;
