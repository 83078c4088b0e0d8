package io.ottla.actors.config;

import com.google.re2j.Pattern;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * The operator's rules for topics, {@code ottla.topic.rules.*}. Each check returns the sentence that names the broken rule.
 * A topic that is outside a bound may stay there or come closer, so that new rules hinder no unrelated change.
 */
public final class TopicRules {
    private static final String PREFIX = "ottla.topic.rules.";
    private static final String NAMES = PREFIX + "names";
    private static final String EXEMPT = PREFIX + "exempt";
    private static final long UNLIMITED = Long.MAX_VALUE;

    /** A number of a topic that has a lower and an upper bound. */
    private enum Measure {
        PARTITIONS("partitions", "a partition count of "),
        REPLICAS("replicas", "a replication factor of "),
        RETENTION_MS("retention.ms", "retention.ms="),
        RETENTION_BYTES("retention.bytes", "retention.bytes=");

        final String key;
        final String words;

        Measure(String key, String words) {
            this.key = key;
            this.words = words;
        }

        String min() {
            return PREFIX + key + ".min";
        }

        String max() {
            return PREFIX + key + ".max";
        }
    }

    private final BrokerSettings broker;

    /** The rules in these settings. */
    public TopicRules(BrokerSettings broker) {
        this.broker = broker;
    }

    /** Whether a broker setting is one of the rules. */
    public static boolean isRule(String name) {
        return name.startsWith(PREFIX);
    }

    /** The bounds that no topic could meet. */
    static Stream<String> contradictions(SettingValues values) {
        return Stream.of(Measure.values()).flatMap(measure -> {
            long least = values.findLong(measure.min()).orElse(0L);
            long most = values.findLong(measure.max()).orElse(UNLIMITED);
            return least <= most
                    ? Stream.empty()
                    : Stream.of(
                            measure.min() + " (" + least + ") must not be above " + measure.max() + " (" + most + ")");
        });
    }

    /** Checks a new topic. The broker's defaults count for the settings that it does not override. */
    public Optional<String> ofNew(String topic, int partitions, int replicas, Map<String, String> overrides) {
        Optional<String> wrongName = broker.findString(NAMES)
                .filter(pattern -> !pattern.isEmpty() && !Pattern.matches(pattern, topic))
                .map(pattern -> "The name " + topic + " does not match " + NAMES + "=" + pattern + ".");
        return unlessExempt(
                topic,
                wrongName
                        .or(() -> check(topic, Measure.PARTITIONS, OptionalLong.empty(), partitions))
                        .or(() -> check(topic, Measure.REPLICAS, OptionalLong.empty(), replicas))
                        .or(() -> retention(topic, Optional.empty(), overrides)));
    }

    /** Checks a change of a topic's number of partitions. */
    public Optional<String> ofPartitions(String topic, int before, int after) {
        return unlessExempt(topic, check(topic, Measure.PARTITIONS, OptionalLong.of(before), after));
    }

    /** Checks a change of a partition's number of replicas. */
    public Optional<String> ofReplicas(String topic, int before, int after) {
        return unlessExempt(topic, check(topic, Measure.REPLICAS, OptionalLong.of(before), after));
    }

    /** Checks a change of a topic's overrides. */
    public Optional<String> ofSettings(String topic, Map<String, String> before, Map<String, String> after) {
        return unlessExempt(topic, retention(topic, Optional.of(before), after));
    }

    private Optional<String> unlessExempt(String topic, Optional<String> violation) {
        return violation.filter(found -> broker.findString(EXEMPT)
                .filter(pattern -> Pattern.matches(pattern, topic))
                .isEmpty());
    }

    private Optional<String> retention(String topic, Optional<Map<String, String>> before, Map<String, String> after) {
        for (Measure measure : List.of(Measure.RETENTION_MS, Measure.RETENTION_BYTES)) {
            OptionalLong wanted = retained(measure, after);
            OptionalLong present = before.isPresent() ? retained(measure, before.get()) : OptionalLong.empty();
            Optional<String> violation =
                    wanted.isPresent() ? check(topic, measure, present, wanted.getAsLong()) : Optional.empty();
            if (violation.isPresent()) {
                return violation;
            }
        }
        return Optional.empty();
    }

    /** Empty for a topic that is only compacted. Without any cleanup policy, a topic keeps everything. */
    private OptionalLong retained(Measure measure, Map<String, String> overrides) {
        SettingValues values = TopicSettings.values(overrides, broker);
        List<String> policies = values.getList("cleanup.policy");
        if (!policies.contains("delete")) {
            return policies.isEmpty() ? OptionalLong.of(UNLIMITED) : OptionalLong.empty();
        }
        long limit = values.getLong(measure.key);
        return OptionalLong.of(limit < 0 ? UNLIMITED : limit);
    }

    private Optional<String> check(String topic, Measure measure, OptionalLong before, long after) {
        String subject = "Topic " + topic + " would have "
                + (after == UNLIMITED ? "no limit by " + measure.key : measure.words + after);
        return broker.findLong(measure.min())
                .filter(least -> after < least && after < before.orElse(UNLIMITED))
                .map(least -> subject + ", which is below " + measure.min() + "=" + least + ".")
                .or(() -> broker.findLong(measure.max())
                        .filter(most -> after > most && after > before.orElse(0))
                        .map(most -> subject + ", which is above " + measure.max() + "=" + most + "."));
    }
}
