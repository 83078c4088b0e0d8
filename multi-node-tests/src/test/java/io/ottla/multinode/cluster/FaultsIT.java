package io.ottla.multinode.cluster;

import io.ottla.multinode.harness.ClusterExtension;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs {@link Faults} on three nodes without security. */
@Tag("faults")
@Tag("part:broker")
class FaultsIT extends Faults {
    @RegisterExtension
    static final ClusterExtension EXTENSION = ClusterExtension.of(3).withStore();

    FaultsIT() {
        super(EXTENSION.cluster());
    }
}
