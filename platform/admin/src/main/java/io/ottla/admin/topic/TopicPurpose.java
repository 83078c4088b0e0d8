package io.ottla.admin.topic;

import io.ottla.limits.conventions.ScheduledTopic;
import java.util.Map;
import java.util.Optional;

/** Knows the topics that Ottla itself needs, by their default names. */
public final class TopicPurpose {
    private static final String CONNECT = "(_ottla-connect|connect)-";

    private static final Map<String, String> BY_PATTERN = Map.ofEntries(
            Map.entry(
                    "__consumer_offsets",
                    "It holds the offsets of all groups. Without them consumers repeat or skip records."),
            Map.entry(
                    "__transaction_state",
                    "It holds the state of all transactions. Without it open transactions never end."),
            Map.entry(
                    "__share_group_state",
                    "It holds what share groups have acknowledged. Without it queues repeat or skip records."),
            Map.entry(
                    "_schemas",
                    "It holds all schemas. Without them records cannot be decoded, and their ids are given out again."),
            Map.entry(
                    "_ottla_rest_members",
                    "It holds the consumers of the REST proxy. Without it they end with their node."),
            Map.entry(
                    "_ottla_link_offsets",
                    "It holds the group offsets that links have copied. Without it links cannot tell them from local commits."),
            Map.entry(
                    ScheduledTopic.NAME,
                    "It holds the records that wait for their time. Without it they are never delivered."),
            Map.entry(CONNECT + "configs", "It holds the settings of all connectors. Without it they are gone."),
            Map.entry(
                    CONNECT + "offsets",
                    "It holds the positions of source connectors. Without them they repeat or skip records."),
            Map.entry(
                    CONNECT + "status",
                    "It holds the state of connectors. Without it nodes cannot show each other's tasks."),
            Map.entry(".+-configs-placement", "It holds which node runs which connector. Without it connectors stop."),
            Map.entry(
                    "mm2-offset(s|-syncs)[.].+[.]internal|.+[.]checkpoints[.]internal",
                    "It holds the positions of a mirror flow. Without them records are copied again, or groups lose their place."));

    private TopicPurpose() {}

    /** What the topic holds and what breaks without it; empty for a topic of users. */
    public static Optional<String> of(String topic) {
        return BY_PATTERN.entrySet().stream()
                .filter(entry -> topic.matches(entry.getKey()))
                .map(Map.Entry::getValue)
                .findAny();
    }
}
