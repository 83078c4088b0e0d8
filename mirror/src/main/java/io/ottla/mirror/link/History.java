package io.ottla.mirror.link;

import static java.util.Objects.requireNonNull;

import io.ottla.mirror.link.admin.Link;
import io.ottla.mirror.link.admin.LinkAdmin;
import io.ottla.mirror.link.admin.MirrorTopic;
import io.ottla.mirror.link.admin.Notes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;

/**
 * What a reversed topic has and its new source lacks. That source may have begun late, or keep its records for a shorter time. The
 * topic then deletes by its own settings, because it may hold the only copy (safety rule L13). The names are stored. Blocks.
 */
public enum History {
    /** It has older records. The note ends when its own retention has deleted them. */
    OLDER("it keeps older records that its source lacks, and does not follow the source's deletions"),
    /** Its retention is longer, and is not replaced by the source's. */
    LONGER("it keeps its retention, which is longer than the source's, and does not follow the source's deletions");

    static final List<String> RETENTION = List.of("retention.ms", "retention.bytes");

    private final String effect;

    History(String effect) {
        this.effect = effect;
    }

    /** What the topic does, for an operator. */
    public String effect() {
        return effect + "; 'resume --accept-loss --topic' ends that";
    }

    /** Compares a topic in the cluster that is about to follow with the same in the one that it will follow. */
    public static Optional<History> of(LinkAdmin follower, LinkAdmin source, Collection<TopicPartition> partitions) {
        String topic = partitions.iterator().next().topic();
        Map<String, String> here = LinkAdmin.visible(follower.read(topic));
        Map<String, String> there = LinkAdmin.visible(source.read(topic));
        if (!here.getOrDefault("cleanup.policy", "delete").contains("delete")) {
            return Optional.empty();
        }
        if (RETENTION.stream().anyMatch(name -> limit(here, name) > limit(there, name))) {
            return Optional.of(LONGER);
        }
        return hasOlder(follower, source, partitions) ? Optional.of(OLDER) : Optional.empty();
    }

    private static long limit(Map<String, String> settings, String name) {
        long limit = Long.parseLong(settings.getOrDefault(name, "-1"));
        return limit < 0 ? Long.MAX_VALUE : limit;
    }

    private static boolean hasOlder(LinkAdmin follower, LinkAdmin source, Collection<TopicPartition> partitions) {
        Map<TopicPartition, Long> here = follower.starts(partitions).all();
        Map<TopicPartition, Long> there = source.starts(partitions).all();
        return partitions.stream().anyMatch(one -> requireNonNull(here.get(one)) < requireNonNull(there.get(one)));
    }

    /** Stores the result of {@link #of}. That must precede the reverse. */
    public static void note(LinkAdmin follower, String link, String topic, Optional<History> history) {
        history.ifPresentOrElse(
                found -> Notes.HISTORY.put(follower, link, List.of(topic), same -> found.name()),
                () -> Notes.HISTORY.remove(follower, link, List.of(topic)));
    }

    static boolean keepsSettings(Map<String, String> notes, String topic) {
        return LONGER.name().equals(notes.get(topic));
    }

    /** Ends the notes that protect nothing any more, and returns the effects of the others by topic. */
    static Map<String, String> review(Link link, LinkAdmin source, LinkAdmin target, Collection<MirrorTopic> active) {
        Map<String, String> notes = Notes.HISTORY.read(link);
        Map<String, String> effects = new TreeMap<>();
        Set<String> existing = notes.isEmpty() ? Set.of() : target.topicNames();
        List<String> ended = new ArrayList<>(notes.keySet());
        ended.removeAll(existing);
        for (MirrorTopic mirror : active) {
            if (keepsSettings(notes, mirror.name())) {
                effects.put(mirror.name(), LONGER.effect());
            } else if (notes.containsKey(mirror.name()) && hasOlder(target, source, mirror.partitions())) {
                effects.put(mirror.name(), OLDER.effect());
            } else if (notes.containsKey(mirror.name())) {
                ended.add(mirror.name());
            }
        }
        Notes.HISTORY.remove(target, link.name(), ended);
        return effects;
    }
}
