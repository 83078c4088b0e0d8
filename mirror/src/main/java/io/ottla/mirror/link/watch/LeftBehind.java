package io.ottla.mirror.link.watch;

import io.ottla.mirror.link.admin.LinkSettings;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.TopicPartition;

/**
 * What one comparison has found at the source of topics that have left their link. Maps with names are by topic.
 *
 * @param offsets how many the source has from the first missing record of each partition on
 * @param ends the source's ends, for the partitions that have more than the promote or an operator has dealt with
 * @param unfinished the topics whose comparison waits for a transaction, or needs more time
 * @param unknown why a topic could not be compared
 * @param recreated the topics whose source is another topic by now
 * @param unmirrored the selected topics with records that the source has got since the last promote
 */
public record LeftBehind(
        Map<String, Long> offsets,
        Map<TopicPartition, Long> ends,
        Set<String> unfinished,
        Map<String, String> unknown,
        Set<String> recreated,
        Set<String> unmirrored) {
    /** With a topic, the subject of the problem. */
    public static final String SUBJECT = "left behind ";

    /** The subject of the warning that topics could not be compared. */
    public static final String UNKNOWN = "promoted topics";

    static LeftBehind nothing() {
        return new LeftBehind(
                new TreeMap<>(), new HashMap<>(), new TreeSet<>(), new TreeMap<>(), new TreeSet<>(), new TreeSet<>());
    }

    /** Whether the comparison of the topic has ended. */
    public boolean isSettled(String topic) {
        return !unfinished.contains(topic) && !unknown.containsKey(topic);
    }

    /** What only the source has. */
    public Optional<String> loss(String topic) {
        return Optional.ofNullable(offsets.get(topic))
                .map(count -> "the source has taken " + count + " offsets since the promote, which are missing here"
                        + (topic.equals(LinkSettings.SCHEMAS) ? ", so one id can mean two schemas" : ""));
    }

    /** The loss with its remedy. */
    public Optional<String> problem(String topic) {
        return loss(topic)
                .map(
                        loss -> loss
                                + (unmirrored.contains(topic)
                                        ? ", because the topic is new: run 'resume --all' to mirror it, or exclude it"
                                        : ": stop its producers, save what you need, and run 'promote --accept-loss' (HTTP: accept_loss=true)"));
    }

    /** Why the topic's move must not end without the operator's consent. */
    public Optional<String> obstacle(String topic) {
        return problem(topic)
                .or(() -> Optional.of(topic)
                        .filter(unfinished::contains)
                        .map(same -> "the source has an open transaction, or records that are not compared yet:"
                                + " retry in a moment, or add --accept-loss (HTTP: accept_loss=true)"));
    }

    /** Says that nothing is known about the topic. */
    public Optional<String> warning(String topic) {
        return Optional.ofNullable(unknown.get(topic))
                .map(reason -> "whether the source has taken records since the promote is unknown: " + reason);
    }
}
