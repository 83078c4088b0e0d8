package io.ottla.actors.metadata;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Names links and mirrors as topic resources, so that any admin client can read and change them. No real topic has a
 * slash in its name. A link is stored as the settings of its resource.
 */
public final class Links {
    /** The list of links, and the parent of each link's path. */
    public static final String LINKS = "/links";

    /** The list of mirrors, and the parent of each mirror's path. */
    public static final String MIRRORS = "/mirrors";

    /** The entry of a change that says what to do. */
    public static final String ACTION = "action";

    /** The setting with the id of the source cluster (safety rule L7). */
    public static final String SOURCE_CLUSTER_ID = "source.cluster.id";

    /** The setting with the addresses of the source cluster. */
    public static final String BOOTSTRAP_SERVERS = "bootstrap.servers";

    /** The prefix of the topic settings among the arguments for a new mirror. */
    public static final String TOPIC_SETTING = "config.";

    /** The setting with the names of the topic settings that keep their local values. */
    public static final String KEEP = "ottla.mirror.keep";

    private static final Pattern KEPT_RETENTION = Pattern.compile("(^|,)\\s*retention\\.(ms|bytes)\\s*(,|$)");

    /** A mirror compacts no younger record, because the source may have stopped compacting, and that setting takes seconds to follow. */
    private static final long POLICY_LAG_MS = 30_000;

    private Links() {}

    /** Whether this name of a topic resource is a path of links or mirrors. */
    public static boolean isPath(String name) {
        return name.startsWith(LINKS) || name.startsWith(MIRRORS);
    }

    /** The name that follows {@code parent} in a path. */
    public static Optional<String> child(String parent, String path) {
        return path.startsWith(parent + "/") ? Optional.of(path.substring(parent.length() + 1)) : Optional.empty();
    }

    /** The resource that holds a link's settings. */
    public static ConfigResource resource(String link) {
        return ConfigResource.topic(LINKS + "/" + link);
    }

    /** The names of all links. */
    public static Set<String> names(MetadataImage image) {
        return image.configs().keySet().stream()
                .filter(resource -> resource.type() == ConfigResource.Type.TOPIC)
                .flatMap(resource -> child(LINKS, resource.name()).stream())
                .collect(Collectors.toUnmodifiableSet());
    }

    /**
     * Whether a mirror deletes by its own settings, and not with its source. Its link keeps a local retention, or has noted that the
     * topic has a history which the source lacks.
     */
    public static boolean keepsRetention(MetadataImage image, String link, String topic) {
        Map<String, String> settings = image.config(resource(link));
        return KEPT_RETENTION.matcher(settings.getOrDefault(KEEP, "")).find()
                || settings.containsKey(note("history", topic));
    }

    /** The setting with which a link mirrors no new topics until an operator resumes it. */
    public static Map<String, String> endedSearch() {
        return Map.of(note("search_ended", "topics"), "topics=");
    }

    /** The name of the setting in which a link's keeper has a note. */
    private static String note(String kind, String subject) {
        return "keeper." + kind + "." + UUID.nameUUIDFromBytes(subject.getBytes(StandardCharsets.UTF_8));
    }

    /** Whether a link's mirrors have their own cleanup policy. */
    public static boolean keepsPolicy(MetadataImage image, String link) {
        return image.config(resource(link)).getOrDefault(KEEP, "").contains("cleanup.policy");
    }

    /** A topic's settings for its replicas. A mirror has no retention of its own unless it keeps one (safety rule L13). */
    public static Map<String, String> replicaSettings(MetadataImage image, TopicImage topic) {
        Map<String, String> settings = new HashMap<>(image.config(ConfigResource.topic(topic.name())));
        if (topic.mirrorState().mirrored()
                && !keepsRetention(image, topic.mirror().orElseThrow().link(), topic.name())) {
            settings.put("retention.ms", "-1");
            settings.put("retention.bytes", "-1");
        }
        if (topic.mirrorState().mirrored()) {
            for (String lag : List.of("min.compaction.lag.ms", "max.compaction.lag.ms")) {
                settings.computeIfPresent(
                        lag, (name, ms) -> Long.toString(Math.max(POLICY_LAG_MS, Long.parseLong(ms.strip()))));
            }
        }
        return settings;
    }

    /** Changes when a cut of the topic's first partition begins or ends, and with each failover; 0 without a link. */
    public static long generation(TopicImage topic) {
        MirroredPartition first =
                topic.mirror().map(mirror -> mirror.partition(0)).orElse(MirroredPartition.NEW);
        return topic.mirrorState().mirrored()
                ? 2L * topic.partitions().get(0).leaderEpoch() + (first.cut().isPresent() ? 1 : 2)
                : -1L - first.closingEpoch();
    }
}
