package io.ottla.coordinators.delivery.state;

import io.ottla.limits.conventions.LetterTopic;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The settings that the nodes give a {@link LetterTopic}. No default of a broker may remove or refuse a letter. */
public final class LetterTopicSettings {
    /** Above any job with the headers of its letter, whatever its own topic allows now or later. */
    private static final String LARGEST_BYTES = String.valueOf(1 << 30);

    private static final Map<String, String> FIXED = Map.of(
            "cleanup.policy", "delete",
            "retention.ms", "-1",
            "retention.bytes", "-1",
            "compression.type", "producer",
            "max.message.bytes", LARGEST_BYTES,
            "max.decompressed.message.bytes", LARGEST_BYTES,
            "segment.bytes", LARGEST_BYTES);

    /** A letter is stored as safely as its job was. */
    private static final List<String> OF_JOBS = List.of("flush.messages", "min.insync.replicas");

    private LetterTopicSettings() {}

    /** Those of a new topic, given the overrides of the jobs' topic. */
    public static Map<String, String> of(LetterTopic letters, Map<String, String> ofJobs) {
        Map<String, String> settings = new HashMap<>(ofJobs);
        settings.keySet().retainAll(OF_JOBS);
        settings.putAll(FIXED);
        settings.put(LetterTopic.ORIGIN, letters.origin());
        return settings;
    }

    /** The changes that leave a topic with the wanted overrides. Tiering stays, because records may be in the store. */
    public static Map<String, Optional<String>> replacing(Map<String, String> present, Map<String, String> wanted) {
        Map<String, Optional<String>> changes = new HashMap<>();
        present.keySet().stream()
                .filter(name -> !name.startsWith("remote."))
                .forEach(name -> changes.put(name, Optional.empty()));
        wanted.forEach((name, value) -> changes.put(name, Optional.of(value)));
        return changes;
    }
}
