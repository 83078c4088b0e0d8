package io.ottla.mirror.link;

import static java.util.Objects.requireNonNull;

import io.ottla.mirror.link.admin.Link;
import io.ottla.mirror.link.admin.LinkAdmin;
import io.ottla.mirror.link.admin.MirrorTopic;
import io.ottla.mirror.link.admin.Notes;
import io.ottla.mirror.link.admin.TopicSettings;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.common.TopicPartition;

/**
 * What a reversed topic has and its new source lacks. That source may have begun late, or keep its records for a shorter time. The
 * topic then deletes by its own settings, because it may hold the only copy (safety rule L13). Blocks.
 */
public enum History {
    /** It has older records. */
    OLDER("it keeps older records that its source lacks, and does not follow the source's deletions"),
    /** Its retention is longer. */
    LONGER("it keeps its retention, which is longer than the source's, and does not follow the source's deletions");

    private final String effect;

    History(String effect) {
        this.effect = effect;
    }

    /** What the topic does, for an operator. */
    public String effect() {
        return effect;
    }

    /** Compares a topic in the cluster that follows, or is about to, with the same in its source. */
    public static Optional<History> of(LinkAdmin follower, LinkAdmin source, Collection<TopicPartition> partitions) {
        return ofEach(follower, source, partitions).values().stream().findAny();
    }

    private static Map<String, History> ofEach(
            LinkAdmin follower, LinkAdmin source, Collection<TopicPartition> partitions) {
        Set<String> topics = partitions.stream().map(TopicPartition::topic).collect(Collectors.toSet());
        Map<String, Config> here = follower.describe("", topics).all();
        Map<String, Config> there = source.describe("", topics).all();
        Map<TopicPartition, Long> ownStarts = follower.starts(partitions).all();
        Map<String, History> found = new TreeMap<>();
        source.starts(partitions).all().forEach((partition, start) -> {
            if (requireNonNull(ownStarts.get(partition)) < start) {
                found.put(partition.topic(), OLDER);
            }
        });
        here.forEach((topic, config) -> {
            if (TopicSettings.expires(config)
                    && !TopicSettings.longerRetention(config, requireNonNull(there.get(topic)))
                            .isEmpty()) {
                found.put(topic, LONGER);
            }
        });
        return found;
    }

    /** Stores whether the topic has a history. That must precede the reverse. */
    public static void note(LinkAdmin follower, String link, String topic, Optional<History> history) {
        history.ifPresentOrElse(
                found -> Notes.HISTORY.put(follower, link, List.of(topic), same -> ""),
                () -> Notes.HISTORY.remove(follower, link, List.of(topic)));
    }

    /** Ends the notes that protect nothing any more, and returns the others by topic. */
    static Map<String, History> review(Link link, LinkAdmin source, LinkAdmin target, Collection<MirrorTopic> active) {
        Set<String> noted = Notes.HISTORY.read(link).keySet();
        if (noted.isEmpty()) {
            return Map.of();
        }
        List<MirrorTopic> compared =
                active.stream().filter(mirror -> noted.contains(mirror.name())).toList();
        Map<String, History> lasting = ofEach(target, source, MirrorTopic.partitionsOf(compared));
        Set<String> ended = new HashSet<>(noted);
        ended.removeAll(target.topicNames());
        ended.addAll(MirrorTopic.namesOf(compared));
        ended.removeAll(lasting.keySet());
        Notes.HISTORY.remove(target, link.name(), ended);
        return lasting;
    }
}
