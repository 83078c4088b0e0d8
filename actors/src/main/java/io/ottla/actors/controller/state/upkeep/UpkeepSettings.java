package io.ottla.actors.controller.state.upkeep;

import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataImage;

/**
 * Settings of the controller's background tasks.
 *
 * @param balanceLeaders auto.leader.rebalance.enable
 * @param balanceEveryMs leader.imbalance.check.interval.seconds, in milliseconds
 * @param electionWaitMs how long an election among crashed replicas waits for those that are missing
 */
public record UpkeepSettings(boolean balanceLeaders, long balanceEveryMs, long electionWaitMs) {
    /** The name of {@link #electionWaitMs}. */
    public static final String ELECTION_WAIT = "ottla.election.wait.ms";

    /** The documented defaults. */
    public static final UpkeepSettings DEFAULT = new UpkeepSettings(true, 300_000, 60_000);

    /** {@link #electionWaitMs}, unless the cluster has set another value meanwhile. */
    public long electionWaitMs(MetadataImage image) {
        String set =
                image.config(new ConfigResource(ConfigResource.Type.BROKER, "")).get(ELECTION_WAIT);
        return set == null ? electionWaitMs : Long.parseLong(set.trim());
    }
}
