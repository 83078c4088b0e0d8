package io.ottla.integration;

import io.ottla.testkit.OttlaCluster;

/** Clusters for tests that use groups or transactions, but do not depend on where their coordinators run. */
public final class SmallClusters {
    private SmallClusters() {}

    /** The offsets topic and the transaction log get one partition each instead of 50. */
    public static OttlaCluster.Builder builder() {
        return OttlaCluster.builder()
                .set("offsets.topic.num.partitions", "1")
                .set("transaction.state.log.num.partitions", "1");
    }
}
