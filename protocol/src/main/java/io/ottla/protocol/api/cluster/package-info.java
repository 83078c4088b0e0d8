/** The APIs for brokers, log directories, leaders, reassignments and the quorum. */
@NullMarked
package io.ottla.protocol.api.cluster;

import org.jspecify.annotations.NullMarked;
