package io.ottla.mirror.link;

import io.ottla.mirror.link.admin.Link;
import io.ottla.mirror.link.admin.MirrorTopic;
import io.ottla.mirror.link.admin.Notes;
import io.ottla.mirror.link.groups.GroupSync;
import io.ottla.mirror.link.watch.LeftBehind;
import io.ottla.mirror.link.watch.SourceWatch;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** What the keeper of one link reports about the topics that it has promoted. Only {@link #offsets} is for other threads. */
final class PromotedTopics {
    private static final Duration BUDGET = Duration.ofSeconds(2);

    private final KeeperClients clients;
    private final Map<String, Long> offsets = new ConcurrentHashMap<>();
    private @Nullable SourceWatch watch;

    PromotedTopics(KeeperClients clients) {
        this.clients = clients;
    }

    /** Compares the topics with their sources, and adds what it finds by subject. */
    void review(Link link, Collection<MirrorTopic> topics, Map<String, String> problems, Map<String, String> warnings) {
        if (watch == null) {
            watch = new SourceWatch(clients.target(), clients.timeout());
        }
        List<MirrorTopic> promoted = SourceWatch.promoted(link, topics);
        LeftBehind found =
                watch.compare(link, promoted, () -> clients.source(link).watched(link.sourceId()), BUDGET);
        Map<String, String> earlier = Notes.PROBLEM.read(link);
        Set<String> watched = new TreeSet<>(MirrorTopic.namesOf(promoted));
        watched.addAll(found.unmirrored());
        offsets.keySet().retainAll(watched);
        for (String topic : watched) {
            String subject = LeftBehind.SUBJECT + topic;
            if (found.offsets().containsKey(topic)) {
                offsets.put(topic, found.offsets().get(topic));
                problems.put(subject, found.problem(topic).orElseThrow());
            } else if (earlier.containsKey(subject) && !found.isSettled(topic)) {
                // A comparison that has not ended has mended nothing. After a change of the keeper, the number is
                // unknown.
                offsets.putIfAbsent(topic, 1L);
                problems.put(subject, earlier.get(subject));
            } else {
                offsets.remove(topic);
            }
        }
        found.unknown().keySet().stream()
                .findFirst()
                .flatMap(found::warning)
                .ifPresent(text -> warnings.put(
                        LeftBehind.UNKNOWN, GroupSync.named(found.unknown().keySet()) + ": " + text));
        found.recreated()
                .removeIf(topic -> problems.containsKey(LinkSync.TOPIC + topic)
                        || !link.settings().selectsTopic(topic));
        if (!found.recreated().isEmpty()) {
            warnings.put(
                    "recreated",
                    "the source has recreated " + GroupSync.named(found.recreated())
                            + " since the promote, so what it takes there does not arrive here");
        }
        watch.save(link, topics);
    }

    /** By topic, how many offsets only the source has. */
    Map<String, Long> offsets() {
        return new TreeMap<>(offsets);
    }

    /** Another node keeps the link. */
    void clear() {
        offsets.clear();
        watch = null;
    }
}
