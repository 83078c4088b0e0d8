package io.ottla.actors.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.simulation.Seeds;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clusters under faults, whose replicas compact, expire and delete their records, each at its own time. */
@Tag("seeded")
@Tag("part:broker")
class TablesOnClusterSimulation {
    private static final int USUALLY = 300;
    private static final long[] RARE_CASES = {468, 772, 2_442};

    @Test
    void everyReplicaInSyncHasTheSameTable() {
        long acknowledged = LongStream.concat(LongStream.of(RARE_CASES), Seeds.of(USUALLY))
                .map(seed -> ClusterSimulator.run(seed, Set.of(), new TableWriters()))
                .sum();

        assertThat(acknowledged).as("records that the faults left room for").isPositive();
    }
}
