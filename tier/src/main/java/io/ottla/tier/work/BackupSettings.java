package io.ottla.tier.work;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.metadata.tier.Copy;
import io.ottla.actors.metadata.tier.TieredTopic;
import io.ottla.actors.metadata.tier.TopicBackup;
import io.ottla.limits.conventions.LetterTopic;
import io.ottla.limits.conventions.ScheduledTopic;
import io.ottla.limits.level.Capability;
import io.ottla.tier.format.BackupKey;
import io.ottla.tier.format.Keyring;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;

/**
 * One node's backup settings.
 *
 * @param keepMs how long a deleted topic or a replaced copy stays
 * @param fault what is wrong with these settings, if anything
 */
public record BackupSettings(
        boolean enabled,
        Optional<Pattern> excluded,
        Optional<Pattern> encrypted,
        Keyring keys,
        String keyId,
        long intervalMs,
        long keepMs,
        Optional<String> fault) {
    /** The setting that switches the backup on. */
    public static final String ENABLE = "ottla.backup.enable";
    /** The setting with the operator's key. */
    public static final String KEY = "ottla.backup.key";

    /** The setting with the keys that only decrypt. */
    public static final String FORMER_KEYS = "ottla.backup.former.keys";

    private static final String LOST = "lost:";
    private static final int LEAST_KEY_CHARS = 32;
    private static final Pattern CONNECT_CONFIGS = Pattern.compile("(?i).*connect.*configs?");

    /** How the backup treats a topic. */
    public enum Treatment {
        /** The backup is off, or excludes the topic, or has the topic's content in the saved state instead. */
        LEFT_OUT,
        LACKS_KEY,
        TIERED,
        CLEAR,
        ENCRYPTED;

        /** Whether the topic has a copy beside its log. */
        public boolean copies() {
            return this == CLEAR || this == ENCRYPTED;
        }
    }

    /** Reads the backup settings from a broker's settings. */
    public static BackupSettings of(BrokerSettings settings) {
        // An empty file of a key must not pass for the choice to have none.
        Optional<String> text = settings.isSet(KEY)
                ? Optional.of(settings.findSecret(KEY).orElse("").strip())
                : Optional.empty();
        Optional<BackupKey> key =
                text.filter(one -> one.length() >= LEAST_KEY_CHARS).map(BackupKey::new);
        Map<Boolean, List<String>> former = settings.findSecret(FORMER_KEYS).stream()
                .flatMap(list -> Stream.of(list.split(",")))
                .map(String::strip)
                .filter(one -> !one.isEmpty())
                .collect(Collectors.partitioningBy(one -> one.startsWith(LOST)));
        return new BackupSettings(
                settings.getBoolean(ENABLE),
                pattern(settings, "ottla.backup.exclude"),
                pattern(settings, "ottla.backup.encrypt.topics"),
                new Keyring(
                        key,
                        former.getOrDefault(false, List.of()).stream()
                                .map(BackupKey::new)
                                .toList(),
                        former.getOrDefault(true, List.of()).stream()
                                .map(one -> one.substring(LOST.length()))
                                .collect(Collectors.toSet())),
                key.map(BackupKey::id).orElse(""),
                settings.getLong("ottla.backup.interval.ms"),
                settings.getLong("ottla.backup.retention.ms"),
                text.filter(one -> key.isEmpty())
                        .map(
                                one -> KEY + " has fewer than " + LEAST_KEY_CHARS
                                        + " characters, so records are stored in clear and secrets are left out; 'openssl rand -base64 32' makes a key"));
    }

    /** The key that encrypts new data. */
    public Optional<BackupKey> key() {
        return keys.current();
    }

    /**
     * Why a broker with these settings must not serve: it lacks a key. It could not read a tiered topic, or would replace encrypted copies
     * on a guess.
     */
    public Optional<String> missingKey(MetadataImage image) {
        for (TopicImage topic : image.topics().all()) {
            TieredTopic tiered = image.tiers().topic(topic.id());
            Stream<String> needed = tiered.enabled()
                    ? tiered.pointers().values().stream().flatMap(pointer -> pointer.totals().keyIds().stream())
                    : image
                            .tiers()
                            .backup(topic.id())
                            .copy()
                            .map(Copy::keyId)
                            .filter(id -> enabled && !id.isEmpty())
                            .stream();
            Optional<String> missing = needed.filter(
                            id -> !keys.has(id) && !keys.lost().contains(id))
                    .findAny();
            if (missing.isPresent()) {
                return Optional.of("The store has records of topic " + topic.name()
                        + " that are encrypted with a key which this node lacks. Set that key as " + KEY
                        + ", or add it to " + FORMER_KEYS + ". If it is lost, add " + LOST + missing.get()
                        + " there; those records then cannot be read.");
            }
        }
        return Optional.empty();
    }

    private static Optional<Pattern> pattern(BrokerSettings settings, String name) {
        return settings.findString(name)
                .map(String::strip)
                .filter(text -> !text.isEmpty())
                .map(Pattern::compile);
    }

    /** Whether a topic's records are never copied, because the saved state has their content. */
    public static boolean isState(String topic) {
        return Topic.isInternal(topic)
                || (topic.startsWith("_ottla_") && !topic.equals(ScheduledTopic.NAME))
                || topic.equals("_schemas");
    }

    /** How the backup treats this topic. A dead-letter topic has records of its jobs' topic, so that topic's rules cover it too. */
    public Treatment treatment(MetadataImage image, TopicImage topic) {
        String name = topic.name();
        boolean tiered = image.tiers().topic(topic.id()).enabled();
        List<String> origins = withOrigins(image, name);
        if (!enabled || origins.stream().anyMatch(one -> matches(excluded, one)) || (isState(name) && !tiered)) {
            return Treatment.LEFT_OUT;
        }
        if (tiered) {
            return Treatment.TIERED;
        }
        if ((key().isPresent() && image.allows(Capability.WHOLE_BACKUP))
                || origins.stream().anyMatch(one -> isSecret(image, one))) {
            return key().isPresent() ? Treatment.ENCRYPTED : Treatment.LACKS_KEY;
        }
        return Treatment.CLEAR;
    }

    /** A topic's name. For a dead-letter topic, also the names of the topics that its records have come through. */
    private static List<String> withOrigins(MetadataImage image, String name) {
        List<String> names = new ArrayList<>();
        Optional<String> next = Optional.of(name);
        while (next.isPresent()) {
            names.add(next.get());
            next = LetterTopic.of(next.get(), image.config(ConfigResource.topic(next.get())))
                    .map(LetterTopic::topic);
        }
        return names;
    }

    private boolean isSecret(MetadataImage image, String name) {
        // Connect's config topic holds passwords. A node names its placement topic after it.
        return matches(encrypted, name)
                || CONNECT_CONFIGS.matcher(name).matches()
                || image.topics().topic(name + "-placement").isPresent()
                || image.topics()
                        .topic(name)
                        .flatMap(topic -> image.tiers().backup(topic.id()).origin())
                        .filter(TopicBackup.Origin::encrypted)
                        .isPresent();
    }

    private static boolean matches(Optional<Pattern> pattern, String name) {
        return pattern.filter(one -> one.matcher(name).matches()).isPresent();
    }

    /** The copy that a topic should have. The copy of an untiered topic gets {@code id}. */
    public Optional<Copy> copy(Treatment treatment, Uuid topicId, Uuid id) {
        return switch (treatment) {
            case LEFT_OUT, LACKS_KEY -> Optional.empty();
            case TIERED -> Optional.of(new Copy(topicId, ""));
            case CLEAR -> Optional.of(new Copy(id, ""));
            case ENCRYPTED -> Optional.of(new Copy(id, keyId));
        };
    }

    /** Whether a topic has the kind of copy that it is to have. */
    public boolean fits(Treatment treatment, Uuid topicId, Optional<Copy> present) {
        return present.equals(copy(
                treatment,
                topicId,
                present.map(Copy::id).filter(id -> !id.equals(topicId)).orElse(Uuid.ZERO_UUID)));
    }
}
