package io.ottla.actors.controller.state.balance;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.balance.BalanceMode;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The settings {@code ottla.balance.*}.
 *
 * @param settleMs how long moves wait after a broker has joined, left or restarted
 * @param bytesPerSecond the limit on each broker's copying, in each direction
 * @param cooldownMs how long a moved replica stays
 * @param highPercent the upper mark: replicas move off a directory that is fuller
 * @param lowPercent the lower mark: those moves end there, and balancing fills no target beyond it; at most {@code highPercent}
 * @param excludedTopics names, or prefixes that end in {@code *}
 * @param electsLeaders {@code auto.leader.rebalance.enable}
 * @param healAfterMs {@code ottla.self.heal.after.ms}
 */
public record BalanceSettings(
        BalanceMode mode,
        long settleMs,
        int movesPerBroker,
        long bytesPerSecond,
        long cooldownMs,
        int highPercent,
        int lowPercent,
        List<String> excludedTopics,
        boolean electsLeaders,
        long healAfterMs) {
    /** The setting that limits the copying of the balancer and of decommissions. */
    public static final String BYTES_PER_SECOND = "ottla.balance.bytes.per.second";

    /** The setting above which a directory counts as full. */
    public static final String HIGH_PERCENT = "ottla.balance.disk.high.percent";

    public BalanceSettings {
        lowPercent = Math.min(lowPercent, highPercent);
        excludedTopics = List.copyOf(excludedTopics);
    }

    /** The settings of the controller's node, overridden by the cluster-wide ones of this image. */
    public static BalanceSettings of(BrokerSettings started, MetadataImage image) {
        BrokerSettings now =
                started.withDynamic(image.config(new ConfigResource(ConfigResource.Type.BROKER, "")), Map.of());
        return new BalanceSettings(
                now.findString(BalanceMode.SETTING)
                        .map(mode -> BalanceMode.valueOf(mode.toUpperCase(Locale.ROOT)))
                        .orElse(BalanceRun.defaultMode(image)),
                now.getLong("ottla.balance.settle.ms"),
                now.getInt("ottla.balance.moves.per.broker"),
                now.getLong(BYTES_PER_SECOND),
                now.getLong("ottla.balance.cooldown.ms"),
                now.getInt(HIGH_PERCENT),
                now.getInt("ottla.balance.disk.low.percent"),
                now.getList("ottla.balance.exclude.topics"),
                now.getBoolean("auto.leader.rebalance.enable"),
                now.getLong("ottla.self.heal.after.ms"));
    }

    boolean excludes(String topic) {
        for (String name : excludedTopics) {
            if (name.endsWith("*") ? topic.startsWith(name.substring(0, name.length() - 1)) : topic.equals(name)) {
                return true;
            }
        }
        return false;
    }
}
