package io.ottla.actors.config;

import io.ottla.actors.config.catalogue.Catalogue;
import io.ottla.storage.config.TierConfig;
import java.util.Map;
import java.util.Optional;

/** The settings of a topic for tiered storage (KIP-405, KIP-950). Each fault is a sentence for INVALID_CONFIG. */
public final class TierSettings {
    /** The topic setting that switches tiering on. */
    public static final String ENABLE = "remote.storage.enable";

    /** The broker setting that allows tiering. */
    public static final String SYSTEM_ENABLE = "remote.log.storage.system.enable";

    /** The broker setting that names the store. */
    public static final String URL = "ottla.tier.url";

    private static final String COMPACTED = "A compacted topic cannot be tiered: set cleanup.policy=delete.";
    private static final long AS_TOTAL_RETENTION = -2;
    private static final long AS_LOCAL_RETENTION = -1;

    private TierSettings() {}

    /** Whether a topic with these overrides is tiered. */
    public static boolean isEnabled(Map<String, String> overrides) {
        return overrides.containsKey(ENABLE) && own(overrides).getBoolean(ENABLE);
    }

    private static SettingValues own(Map<String, String> overrides) {
        return new SettingValues(Catalogue.TOPIC, OverrideCheck.readable(Catalogue.TOPIC, overrides));
    }

    /** What is wrong with a topic's overrides whatever the broker's defaults are. */
    public static Optional<String> findConflict(boolean wasEnabled, Map<String, String> overrides) {
        if (isEnabled(overrides)) {
            return isCompacted(own(overrides)) ? Optional.of(COMPACTED) : Optional.empty();
        }
        return wasEnabled && !own(overrides).getBoolean("remote.log.delete.on.disable")
                ? Optional.of("Switching tiering off deletes the topic's records in the store. To do that, also set"
                        + " remote.log.delete.on.disable=true. To keep them and copy no more, leave"
                        + " remote.storage.enable=true and set remote.log.copy.disable=true.")
                : Optional.empty();
    }

    /** What is wrong with a change of a topic's overrides; {@code before} is empty for a new topic. */
    public static Optional<String> findFault(
            Map<String, String> before, Map<String, String> after, BrokerSettings broker) {
        boolean wasEnabled = isEnabled(before);
        if (!isEnabled(after)) {
            return findConflict(wasEnabled, after);
        }
        if (!wasEnabled && !broker.getBoolean(SYSTEM_ENABLE)) {
            return Optional.of("Tiered Storage functionality is disabled in the broker."
                    + " Topic cannot be configured with remote log storage.");
        }
        if (!wasEnabled && broker.findString(URL).filter(url -> !url.isBlank()).isEmpty()) {
            return Optional.of("The broker has no store for tiered topics: set " + URL + " on every broker.");
        }
        SettingValues values = TopicSettings.values(after, broker);
        return isCompacted(values)
                ? Optional.of(COMPACTED)
                : limits(values, "bytes").or(() -> limits(values, "ms"));
    }

    private static boolean isCompacted(SettingValues values) {
        return values.getList("cleanup.policy").stream().anyMatch("compact"::equalsIgnoreCase);
    }

    private static Optional<String> limits(SettingValues values, String unit) {
        long total = Math.max(-1, values.getLong("retention." + unit));
        long local = localRetention(values, unit);
        long lag = values.getLong("remote.copy.lag." + unit);
        String localText = "local.retention." + unit + " (" + local + ")";
        String totalText = "retention." + unit + " (" + total + ")";
        if (total >= 0 && (local < 0 || local > total)) {
            return Optional.of(localText + " must not keep more than " + totalText + ".");
        }
        if (values.getBoolean("remote.log.copy.disable") && local != total) {
            return Optional.of("With remote.log.copy.disable=true, " + localText + " must be -2 or equal " + totalText
                    + ", because new records stay on the disk.");
        }
        return local >= 0 && lag > local
                ? Optional.of("remote.copy.lag." + unit + " (" + lag + ") must not be above " + localText + ".")
                : Optional.empty();
    }

    static TierConfig toTierConfig(SettingValues values) {
        return !values.getBoolean(ENABLE)
                ? TierConfig.OFF
                : new TierConfig(
                        true,
                        !values.getBoolean("remote.log.copy.disable"),
                        localRetention(values, "ms"),
                        localRetention(values, "bytes"),
                        copyLag(values, "ms"),
                        copyLag(values, "bytes"),
                        values.getLong("ottla.tier.roll.ms"));
    }

    private static long localRetention(SettingValues values, String unit) {
        long local = values.getLong("local.retention." + unit);
        return Math.max(-1, local == AS_TOTAL_RETENTION ? values.getLong("retention." + unit) : local);
    }

    private static long copyLag(SettingValues values, String unit) {
        long lag = values.getLong("remote.copy.lag." + unit);
        return lag == AS_LOCAL_RETENTION ? localRetention(values, unit) : lag;
    }
}
