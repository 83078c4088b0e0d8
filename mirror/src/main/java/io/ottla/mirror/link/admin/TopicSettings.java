package io.ottla.mirror.link.admin;

import io.ottla.mirror.job.ForeignSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.jspecify.annotations.Nullable;

/** Decides which settings a mirror takes from its source topic. */
public final class TopicSettings {
    /** Copied even if they are defaults of the source's brokers: other values would delete or refuse records after a failover. */
    private static final Set<String> ESSENTIAL = Set.of(
            "cleanup.policy",
            "retention.ms",
            "retention.bytes",
            "delete.retention.ms",
            "min.compaction.lag.ms",
            "max.message.bytes");

    private static final Pattern LOCAL = Pattern.compile(
            "min\\.insync\\.replicas|unclean\\.leader\\.election\\.enable"
                    + "|ottla\\.replication\\.path|ottla\\.leader\\.rack|.*\\.throttled\\.replicas|remote\\..*|local\\.retention\\..*");

    private static final String MIN_IN_SYNC = "min.insync.replicas";
    private static final String TIERED = "remote.storage.enable";

    /** Not among them are the settings that stop the copying or delete what the store has. */
    private static final Pattern TIER_LIMITS = Pattern.compile("local\\.retention\\..*|remote\\.copy\\.lag\\..*");

    private TopicSettings() {}

    /** The settings of a new mirror. The others follow when the target has told which names it knows. */
    public static Map<String, String> initial(Config original, List<String> kept) {
        Map<String, String> values = LinkAdmin.visible(original);
        values.keySet().removeIf(name -> !ESSENTIAL.contains(name) || kept.contains(name));
        values.replaceAll(
                (name, value) -> ForeignSettings.translate(name, value).orElse(value));
        return values;
    }

    public static List<AlterConfigOp> changes(Config original, Config copy, List<String> kept) {
        List<AlterConfigOp> changes = changes(
                original,
                copy,
                name -> !kept.contains(name) && !LOCAL.matcher(name).matches());
        ConfigEntry minimum = original.get(MIN_IN_SYNC);
        if (!kept.contains(MIN_IN_SYNC) && minimum != null && isHigher(minimum, copy.get(MIN_IN_SYNC))) {
            changes.add(new AlterConfigOp(new ConfigEntry(MIN_IN_SYNC, minimum.value()), AlterConfigOp.OpType.SET));
        }
        return changes;
    }

    /** Whether somebody has asked the source for more replicas in sync than the mirror needs. A lower minimum is not copied. */
    private static boolean isHigher(ConfigEntry there, @Nullable ConfigEntry here) {
        return here != null && !there.isDefault() && count(there) > count(here);
    }

    private static int count(ConfigEntry entry) {
        return entry.value() != null && entry.value().matches("\\d{1,9}") ? Integer.parseInt(entry.value()) : 0;
    }

    /** What tiers a mirror as its source is tiered. It never switches tiering off. Redpanda also tiers compacted topics; Ottla does not. */
    public static List<AlterConfigOp> tiering(Config original, Config copy, List<String> kept) {
        boolean switches = !isTiered(copy);
        if (!isTiered(original) || has(original, "cleanup.policy", "compact") || (switches && kept.contains(TIERED))) {
            return List.of();
        }
        List<AlterConfigOp> changes = changes(
                original,
                copy,
                name -> !kept.contains(name) && TIER_LIMITS.matcher(name).matches());
        if (switches) {
            changes.add(new AlterConfigOp(new ConfigEntry(TIERED, "true"), AlterConfigOp.OpType.SET));
        }
        return changes;
    }

    /** Of those changes, the one that switches tiering on. */
    public static List<AlterConfigOp> switchOnly(List<AlterConfigOp> tiering) {
        return tiering.stream()
                .filter(one -> one.configEntry().name().equals(TIERED))
                .toList();
    }

    /** Whether retention deletes the topic's records. */
    public static boolean expires(Config topic) {
        return has(topic, "cleanup.policy", "delete");
    }

    /** The retention settings that keep more in the first topic than in the second. */
    public static List<String> longerRetention(Config topic, Config other) {
        return Stream.of("retention.ms", "retention.bytes")
                .filter(name -> limit(topic, name) > limit(other, name))
                .toList();
    }

    private static long limit(Config topic, String name) {
        String value = LinkAdmin.visible(topic).getOrDefault(name, "-1");
        return value.matches("\\d{1,18}") ? Long.parseLong(value) : Long.MAX_VALUE;
    }

    public static boolean isTiered(Config topic) {
        return has(topic, TIERED, "true");
    }

    private static boolean has(Config config, String name, String word) {
        ConfigEntry entry = config.get(name);
        return entry != null
                && entry.value() != null
                && entry.value().toLowerCase(Locale.ROOT).contains(word);
    }

    private static List<AlterConfigOp> changes(Config original, Config copy, Predicate<String> copied) {
        List<AlterConfigOp> changes = new ArrayList<>();
        for (ConfigEntry here : copy.entries()) {
            ConfigEntry there = original.get(here.name());
            if (there == null || there.value() == null || !copied.test(here.name())) {
                continue;
            }
            Optional<String> wanted = ForeignSettings.translate(here.name(), there.value());
            if (wanted.isPresent() && (isSet(there) || ESSENTIAL.contains(here.name()))) {
                if (!isSet(here) || !wanted.get().equals(here.value())) {
                    changes.add(
                            new AlterConfigOp(new ConfigEntry(here.name(), wanted.get()), AlterConfigOp.OpType.SET));
                }
            } else if (isSet(here)) {
                changes.add(new AlterConfigOp(here, AlterConfigOp.OpType.DELETE));
            }
        }
        return changes;
    }

    private static boolean isSet(ConfigEntry entry) {
        return entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG;
    }
}
