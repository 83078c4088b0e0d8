package io.ottla.mirror.link;

import io.ottla.mirror.link.admin.Link;
import io.ottla.mirror.link.admin.LinkAdmin;
import io.ottla.mirror.link.groups.GroupSync;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Warns of the topics that a link selects and may not describe. The source leaves those out of its list without an error. */
public final class HiddenTopics {
    public static final String SUBJECT = "hidden topics";

    /** A search lists every partition of the source. */
    private static final Duration SEARCH_EVERY = Duration.ofMinutes(5);

    private final Set<String> found = new TreeSet<>();
    private long searchedNanos = System.nanoTime() - SEARCH_EVERY.toNanos();

    Optional<String> warning(Link link, LinkAdmin source, long nowNanos) {
        if (nowNanos - searchedNanos >= SEARCH_EVERY.toNanos()) {
            searchedNanos = nowNanos;
            found.clear();
            found.addAll(source.hiddenTopics(link.settings()::selectsTopic));
        } else if (!found.isEmpty()) {
            found.removeAll(source.topicNames());
            found.removeIf(topic -> !link.settings().selectsTopic(topic));
        }
        return found.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "the link may not describe " + GroupSync.named(found)
                                + " at the source, so those records stay behind: grant the link's rights there, or add them to topics.exclude");
    }
}
