package io.ottla.actors.controller.state.upkeep;

import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataImage;

/**
 * Settings of the controller's background tasks.
 *
 * @param healAfterMs how long a broker must be gone before its replicas are created anew elsewhere; 0 for never
 * @param balanceLeaders auto.leader.rebalance.enable
 * @param balanceEveryMs leader.imbalance.check.interval.seconds, in milliseconds
 * @param electionWaitMs how long an election among crashed replicas waits for those that are missing
 */
public record UpkeepSettings(long healAfterMs, boolean balanceLeaders, long balanceEveryMs, long electionWaitMs) {
    static final String HEAL_AFTER = "ottla.self.heal.after.ms";

    /** The name of {@link #electionWaitMs}. */
    public static final String ELECTION_WAIT = "ottla.election.wait.ms";

    /** The documented defaults. */
    public static final UpkeepSettings DEFAULT = new UpkeepSettings(600_000, true, 300_000, 60_000);

    /** {@link #healAfterMs}, unless the cluster has set another value meanwhile. */
    long healAfterMs(MetadataImage image) {
        return current(image, HEAL_AFTER, healAfterMs);
    }

    /** {@link #electionWaitMs}, unless the cluster has set another value meanwhile. */
    public long electionWaitMs(MetadataImage image) {
        return current(image, ELECTION_WAIT, electionWaitMs);
    }

    private static long current(MetadataImage image, String name, long atStart) {
        String set =
                image.config(new ConfigResource(ConfigResource.Type.BROKER, "")).get(name);
        return set == null ? atStart : Long.parseLong(set.trim());
    }
}
