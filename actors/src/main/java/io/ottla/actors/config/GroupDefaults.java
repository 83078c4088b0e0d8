package io.ottla.actors.config;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Maps group settings to the broker settings that provide their defaults. */
public final class GroupDefaults {
    private static final Set<String> ONLY_GROUPS = Set.of(
            "errors.deadletterqueue.copy.record.enable",
            "errors.deadletterqueue.topic.name",
            "ottla.share.backoff.max.ms",
            GroupSettings.ORDER,
            "share.renew.acknowledge.enable");

    /** The assignor of a streams group is the first of those the broker offers. */
    private static final String ASSIGNOR = "streams.assignor.name";

    private static final Map<String, String> OTHER_NAMES = Map.ofEntries(
            Map.entry(ASSIGNOR, "group.streams.assignors"),
            Map.entry("ottla.share.backoff.ms", "ottla.group.share.backoff.ms"),
            Map.entry("share.auto.offset.reset", "ottla.group.share.auto.offset.reset"),
            Map.entry("share.isolation.level", "ottla.group.share.isolation.level"));

    private GroupDefaults() {}

    /** The broker setting that stands in for a group setting; empty if only groups have it. */
    public static Optional<String> brokerNameOf(String groupSetting) {
        if (ONLY_GROUPS.contains(groupSetting)) {
            return Optional.empty();
        }
        @Nullable String other = OTHER_NAMES.get(groupSetting);
        return Optional.of(other == null ? "group." + groupSetting : other);
    }

    /** What the broker says about a group setting. */
    static Optional<Object> find(String groupSetting, SettingValues broker) {
        if (groupSetting.equals(ASSIGNOR)) {
            return brokerNameOf(groupSetting)
                    .flatMap(name -> broker.getList(name).stream().findFirst());
        }
        return brokerNameOf(groupSetting).flatMap(broker::find);
    }
}
