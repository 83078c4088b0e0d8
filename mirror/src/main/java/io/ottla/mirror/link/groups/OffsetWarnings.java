package io.ottla.mirror.link.groups;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/**
 * Decides the warnings about group offsets. A round reports problems only for the mirrors that copy. What a mirror lacked when it
 * stopped is still missing at a failover, so it stays as a warning.
 */
public final class OffsetWarnings {
    /** The subject of the warning about groups that have not read up to the start of a mirror. */
    public static final String EARLY = "unread records";

    /** With a topic, the subject of the warning about groups whose offsets the link does not lower. */
    public static final String AHEAD = "groups ahead in ";

    /** With a topic, the subject of the warning about groups that were reset here. */
    public static final String BEHIND = "groups behind in ";

    private static final String NO_GROUPS =
            "no offsets are copied, because the source shows no groups: allow DESCRIBE on"
                    + " the groups or the cluster there, or set consumer.offset.sync.enable=false";

    private static final String NO_SHARE_GROUPS =
            "the start offsets of share groups are not copied, because this cluster has no"
                    + " share groups: they need share.version=1";

    private final Map<String, String> reasonsByTopic = new HashMap<>();
    private final Set<String> examined = new HashSet<>();
    private Set<String> unstarted = Set.of();
    private List<TopicPartition> passed = List.of();
    private Set<String> raised = Set.of();
    private Map<String, Set<String>> ahead = Map.of();
    private Map<String, Set<String>> behind = Map.of();
    private boolean groupsHidden;
    private boolean sharesUnserved;

    /** Continues the warnings that a keeper has published. */
    public OffsetWarnings(Map<String, String> published) {
        published.forEach((subject, reason) -> {
            if (subject.startsWith(GroupSync.REFUSED)) {
                reasonsByTopic.put(subject.substring(GroupSync.REFUSED.length()), reason);
            }
        });
        sharesUnserved = NO_SHARE_GROUPS.equals(published.get(GroupSync.SUBJECT));
        groupsHidden = published.containsKey(GroupSync.SUBJECT) && !sharesUnserved;
    }

    /** Whether the source lists no group and may be hiding them. */
    void groupsHidden(boolean hidden) {
        groupsHidden = hidden;
    }

    /** Whether the source has share groups to copy, and this cluster serves none. */
    void sharesUnserved(boolean unserved) {
        sharesUnserved = unserved;
    }

    /** The share groups that lack a start offset at the source, each with the partitions. */
    void unstarted(Set<String> groups) {
        unstarted = groups;
    }

    /** The partitions that need an operator, for which no offsets wait. */
    void passed(List<TopicPartition> stopped) {
        passed = stopped;
    }

    /** The groups whose offsets lie before the start of a mirror. */
    void raised(Set<String> groups) {
        raised = groups;
    }

    /** By topic, the groups that keep a higher offset here than they have at the source. */
    void ahead(Map<String, Set<String>> groups) {
        ahead = groups;
    }

    /** By topic, the groups that keep a lower offset here than the link has copied. */
    void behind(Map<String, Set<String>> groups) {
        behind = groups;
    }

    /** A round has compared the offsets in all partitions of these topics. */
    void examined(Collection<String> topics) {
        examined.addAll(topics);
        topics.forEach(reasonsByTopic::remove);
    }

    void lacks(String topic, String reason) {
        reasonsByTopic.put(topic, reason);
    }

    /** Ends a round, and returns its warnings by subject. {@code linked} has the topics whose offsets are wanted. */
    public Map<String, String> endRound(Set<String> linked) {
        reasonsByTopic.keySet().retainAll(linked);
        Map<String, String> warnings = new HashMap<>();
        reasonsByTopic.forEach((topic, reason) -> {
            if (!examined.contains(topic)) {
                warnings.put(GroupSync.REFUSED + topic, reason);
            }
        });
        examined.clear();
        if ((groupsHidden || sharesUnserved) && !linked.isEmpty()) {
            warnings.put(GroupSync.SUBJECT, groupsHidden ? NO_GROUPS : NO_SHARE_GROUPS);
        }
        if (!unstarted.isEmpty() && !linked.isEmpty()) {
            warnings.put(
                    "share groups",
                    "the source shows no start offset of " + GroupSync.named(unstarted) + ", so after a move "
                            + GroupKinds.RESET_POLICY
                            + " decides where the workers begin: the source's as of the link's first look, or this cluster's if that one cannot be read");
        }
        if (!passed.isEmpty() && !linked.isEmpty()) {
            warnings.put(
                    "stopped mirrors",
                    "group offsets are copied although " + GroupSync.named(passed)
                            + " cannot catch up, so after a failover a group may have passed input whose results are missing there");
        }
        if (!raised.isEmpty() && !linked.isEmpty()) {
            warnings.put(
                    EARLY,
                    "after a move, " + GroupSync.named(raised)
                            + " will skip the unread records before the mirrors' start");
        }
        for (String topic : linked) {
            Optional.ofNullable(ahead.get(topic))
                    .ifPresent(
                            groups -> warnings.put(
                                    AHEAD + topic,
                                    "the offsets of " + GroupSync.named(groups)
                                            + " are higher here than at the source, and stay; reset them here unless they have read here"));
            Optional.ofNullable(behind.get(topic))
                    .ifPresent(
                            groups -> warnings.put(
                                    BEHIND + topic,
                                    "the offsets of " + GroupSync.named(groups)
                                            + " were lowered here, and stay until they move at the source, so records are read again"));
        }
        return warnings;
    }
}
