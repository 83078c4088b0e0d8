package io.ottla.tier.restore;

import io.ottla.storage.epoch.EpochStart;
import io.ottla.tier.format.Stamp;
import java.util.List;

/** What {@link PartitionRepair} would do. */
public sealed interface RepairPlan {
    /** The manifest and its objects are whole. */
    record Whole() implements RepairPlan {}

    /** A new manifest could be wrong. The text names the way out. */
    record Refused(String why) implements RepairPlan {}

    /**
     * A new manifest lists the chain, whose gaps are given up.
     *
     * @param round the version and the leader epoch of its objects
     * @param leftOut the last round's offsets, if nothing shows that it was finished
     */
    record Rebuild(String folder, Stamp round, Chain chain, List<EpochStart> epochs, List<Chain.Gap> leftOut)
            implements RepairPlan {}
}
