package io.ottla.mirror.link.groups;

import static io.ottla.clients.KafkaResults.result;

import io.ottla.admin.group.GroupPositions;
import io.ottla.clients.ClusterClients;
import io.ottla.mirror.link.admin.Answers;
import io.ottla.mirror.link.admin.LinkAdmin;
import io.ottla.mirror.link.admin.LinkSettings;
import io.ottla.mirror.link.admin.MirrorTopic;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Copies the committed offsets of groups, and the start offsets of share groups, to the mirrors of one link. */
public final class GroupSync {
    /** Brokers refuse this client's commits once a failover has begun, so that a late one cannot skip records. */
    public static final String CLIENT_ID = "ottla-link-offsets-keeper";

    /** The subject of problems and warnings that concern all groups. */
    public static final String SUBJECT = "groups";

    /** The subject of the problem that offsets wait for other partitions. */
    public static final String HELD = "group offsets";

    /** With a topic, the subject of the problem that groups with members here lack its offsets, and of its {@link OffsetWarnings}. */
    public static final String REFUSED = "groups of ";

    /** What held offsets mean for a failover. */
    public static final String HELD_EFFECT =
            "group offsets are held back, so groups may repeat records, or have no offset here and start by auto.offset.reset";

    private static final Logger LOG = LoggerFactory.getLogger(GroupSync.class);
    private static final Duration CATCH_UP_POLL = Duration.ofMillis(100);
    private static final int CATCH_UP_POLLS = 4;
    private static final long USUAL_WAIT_MS = 10_000;
    private static final Duration RENEW_EVERY = Duration.ofHours(1);
    private static final int NAMED = 5;

    private final LinkAdmin target;
    private final LinkAdmin committer;
    private final ClusterClients clients;
    private final CopiedOffsets previous;
    private final OffsetWarnings warnings;
    private final UnstartedShares unstarted;
    private final HeldOffsets held = new HeldOffsets();
    private long renewedNanos = System.nanoTime() - RENEW_EVERY.toNanos();

    /** Why offsets are copied. */
    public enum Occasion {
        /** Offsets that are ahead of the link's other partitions wait. */
        ROUND,
        /** The groups are about to move. */
        MOVE,
        /** The groups are about to move, and a pending commit is a failure. */
        LAST
    }

    public GroupSync(
            LinkAdmin target,
            LinkAdmin committer,
            ClusterClients clients,
            CopiedOffsets previous,
            OffsetWarnings warnings) {
        this.target = target;
        this.committer = committer;
        this.clients = clients;
        this.previous = previous;
        this.warnings = warnings;
        this.unstarted = new UnstartedShares(previous);
    }

    /**
     * Copies what it can into the active mirrors, adds the problems by subject, and then throws the first failure.
     *
     * @param all the link's topics
     */
    public void sync(
            LinkAdmin source,
            LinkSettings settings,
            Collection<MirrorTopic> all,
            Collection<MirrorTopic> active,
            Occasion occasion,
            Map<String, String> problems) {
        // In a diverged or stopped partition, the source's offsets may mean other records.
        List<TopicPartition> partitions = active.stream()
                .flatMap(mirror -> mirror.partitions().stream().filter(mirror::isCopying))
                .toList();
        if (!settings.syncsGroups() || partitions.isEmpty()) {
            return;
        }
        var listed = source.admin().listGroups();
        GroupKinds kinds = GroupKinds.of(result(listed.valid()));
        List<String> groups = GroupKinds.names(result(listed.valid()))
                .filter(settings::selectsGroup)
                .toList();
        warnings.groupsHidden(groups.isEmpty() && source.deniesDescribeOnCluster());
        var originals =
                occasion == Occasion.LAST ? kinds.stable(source, groups, partitions) : kinds.committed(source, groups);
        var read = only(originals.values(), Set.copyOf(partitions));
        warnings.unstarted(unstarted.start(source, kinds.unstarted(source, groups, partitions), read));
        warnings.passed(List.of());
        var due = read;
        if (occasion == Occasion.ROUND && settings.holdsOffsetsBack() && !read.isEmpty()) {
            due = release(source, settings, all, read, problems);
        } else {
            held.committed(read);
        }
        var ends = committer.ends(partitions, IsolationLevel.READ_UNCOMMITTED);
        var wanted = only(due, ends.values().keySet());
        new LostOffsets(source, clients).lower(wanted.values(), ends.values());
        var current = kinds.committed(target, wanted.keySet());
        GroupOffsets.dropRaised(wanted, current.values());
        warnings.raised(GroupOffsets.raise(wanted, laterStarts(source, wanted)));
        // There is no answer about share groups that this cluster does not serve. They hold no promote up.
        warnings.sharesUnserved(wanted.keySet()
                .removeIf(group -> !current.values().containsKey(group)
                        && !current.failures().containsKey(group)));
        Map<String, KafkaException> failures =
                new TreeMap<>(commit(kinds, occasion, wanted, current, ends.values(), problems));
        failures.putAll(originals.failures());
        if (occasion == Occasion.ROUND) {
            noteLacking(active, problems.containsKey(HELD) ? heldTopics(read, due) : Set.of(), problems);
        }
        if (!failures.isEmpty()) {
            var first = failures.entrySet().iterator().next();
            throw new KafkaException(
                    "cannot copy the offsets of group " + first.getKey() + ": " + Answers.reason(first.getValue()));
        }
        ends.failures().values().removeIf(PolicyViolationException.class::isInstance);
        var _ = ends.all();
        result(listed.all());
        previous.retain(Set.copyOf(groups), Set.copyOf(MirrorTopic.namesOf(all)));
    }

    /** The starts of the mirrors that begin after a group's offset and after their source. */
    private Map<TopicPartition, Long> laterStarts(
            LinkAdmin source, Map<String, Map<TopicPartition, OffsetAndMetadata>> groups) {
        Map<TopicPartition, Long> lowest = new HashMap<>();
        groups.values()
                .forEach(offsets ->
                        offsets.forEach((partition, offset) -> lowest.merge(partition, offset.offset(), Math::min)));
        Map<TopicPartition, Long> starts =
                new HashMap<>(target.starts(lowest.keySet()).values());
        starts.entrySet().removeIf(start -> start.getValue() <= lowest.getOrDefault(start.getKey(), 0L));
        Map<TopicPartition, Long> atSource = source.starts(starts.keySet()).values();
        starts.entrySet().removeIf(start -> start.getValue() <= atSource.getOrDefault(start.getKey(), 0L));
        return starts;
    }

    private static Map<String, Map<TopicPartition, OffsetAndMetadata>> only(
            Map<String, Map<TopicPartition, OffsetAndMetadata>> groups, Set<TopicPartition> partitions) {
        Map<String, Map<TopicPartition, OffsetAndMetadata>> found = new HashMap<>();
        groups.forEach((group, offsets) -> offsets.forEach((partition, offset) -> {
            if (offset != null && partitions.contains(partition)) {
                found.computeIfAbsent(group, name -> new HashMap<>()).put(partition, offset);
            }
        }));
        return found;
    }

    private Map<String, Map<TopicPartition, OffsetAndMetadata>> release(
            LinkAdmin source,
            LinkSettings settings,
            Collection<MirrorTopic> all,
            Map<String, Map<TopicPartition, OffsetAndMetadata>> offsets,
            Map<String, String> problems) {
        List<MirrorTopic> linked = all.stream().filter(MirrorTopic::isLinked).toList();
        Set<TopicPartition> copying = linked.stream()
                .flatMap(mirror -> mirror.partitions().stream().filter(mirror::isCopying))
                .collect(Collectors.toSet());
        long nowMs = System.currentTimeMillis();
        Set<String> recreated = new HashSet<>();
        Map<TopicPartition, Long> written = source.endsOfOriginals(linked, mirror -> recreated.add(mirror.name()));
        List<TopicPartition> stopped = linked.stream()
                .flatMap(mirror -> mirror.partitions().stream()
                        .filter(partition -> recreated.contains(mirror.name()) || mirror.needsOperator(partition)))
                .toList();
        stopped.forEach(written::remove);
        warnings.passed(stopped);
        Map<TopicPartition, Long> copied = copiedEnds(linked);
        // A healthy mirror is some milliseconds behind. That must not cost a whole round.
        for (int poll = 0; poll < CATCH_UP_POLLS; poll++) {
            List<TopicPartition> behind = HeldOffsets.behind(written, written, copied);
            if (!behind.isEmpty() && copying.containsAll(behind)) {
                LockSupport.parkNanos(CATCH_UP_POLL.toNanos());
                copied = copiedEnds(linked);
            }
        }
        HeldOffsets.Release release = held.release(new HeldOffsets.Reading(nowMs, offsets, written), copied);
        long usualMs = Math.max(USUAL_WAIT_MS, 2 * settings.interval().toMillis());
        release.waiting()
                .filter(wait -> nowMs - wait.sinceMs() >= usualMs || !copying.containsAll(wait.partitions()))
                .filter(wait -> !heldTopics(offsets, release.offsets()).isEmpty())
                .ifPresent(wait -> problems.put(
                        HELD,
                        "they are held back, because they are ahead of " + named(wait.partitions())
                                + ": let that mirror catch up and its open transactions end, or set "
                                + LinkSettings.HOLD_BACK + "=false"));
        return release.offsets();
    }

    /** A failover aborts the open transactions, also one whose offsets the source has committed and whose marker is late. */
    private Map<TopicPartition, Long> copiedEnds(List<MirrorTopic> linked) {
        return target.allStableEnds(MirrorTopic.namesOf(linked));
    }

    /** The topics in which one of the source's offsets is neither copied nor released. */
    private Set<String> heldTopics(
            Map<String, Map<TopicPartition, OffsetAndMetadata>> offsets,
            Map<String, Map<TopicPartition, OffsetAndMetadata>> released) {
        Set<String> topics = new HashSet<>();
        offsets.forEach((group, atSource) -> {
            Map<TopicPartition, Long> copied = previous.of(group, atSource.keySet());
            released.getOrDefault(group, Map.of()).forEach((each, offset) -> copied.put(each, offset.offset()));
            atSource.forEach((partition, offset) -> {
                if (copied.getOrDefault(partition, -1L) != offset.offset()) {
                    topics.add(partition.topic());
                }
            });
        });
        return topics;
    }

    private void noteLacking(Collection<MirrorTopic> active, Set<String> heldTopics, Map<String, String> problems) {
        warnings.examined(MirrorTopic.namesOf(active.stream()
                .filter(mirror -> mirror.partitions().stream().allMatch(mirror::isCopying))
                .toList()));
        heldTopics.forEach(topic -> warnings.lacks(topic, HELD_EFFECT));
        for (String topic : MirrorTopic.namesOf(active)) {
            Optional.ofNullable(problems.get(REFUSED + topic)).ifPresent(reason -> warnings.lacks(topic, reason));
        }
    }

    private Map<String, KafkaException> commit(
            GroupKinds kinds,
            Occasion occasion,
            Map<String, Map<TopicPartition, OffsetAndMetadata>> wanted,
            Answers<String, Map<TopicPartition, OffsetAndMetadata>> current,
            Map<TopicPartition, Long> ends,
            Map<String, String> problems) {
        GroupCommits commits = new GroupCommits(wanted, previous, current, ends);
        Map<String, KafkaFuture<Void>> sent = new HashMap<>();
        commits.changes().forEach((group, changes) -> sent.put(group, kinds.commit(committer.admin(), group, changes)));
        Answers.of(sent).failures().forEach(commits::failed);
        if (occasion != Occasion.ROUND || System.nanoTime() - renewedNanos >= RENEW_EVERY.toNanos()) {
            renew(kinds, commits.unchanged());
        }
        if (!commits.withMembers().isEmpty()) {
            kinds.topicsRead(target.admin(), commits.withMembers())
                    .forEach((group, topics) -> commits.membersRead(
                            group,
                            topics,
                            occasion == Occasion.LAST || kinds.shares().contains(group)));
        }
        commits.refusedByTopic()
                .forEach((topic, groups) -> problems.put(
                        REFUSED + topic,
                        "the offsets of " + named(groups)
                                + " are not copied, because a group with members here takes none"
                                + (Collections.disjoint(groups, kinds.shares())
                                        ? ""
                                        : "; a lease that a node has given out counts as a member until it ends")));
        commits.remember();
        warnings.ahead(withoutMembers(commits.ahead()));
        warnings.behind(commits.behind());
        return commits.failures();
    }

    /** A group that has moved here is meant to get ahead of its source. */
    private Map<String, Set<String>> withoutMembers(Map<String, Set<String>> byTopic) {
        if (!byTopic.isEmpty()) {
            result(target.admin().listGroups().valid()).stream()
                    .filter(group -> group.groupState()
                            .filter(state -> state != GroupState.EMPTY)
                            .isPresent())
                    .forEach(group -> byTopic.values().forEach(groups -> groups.remove(group.groupId())));
            byTopic.values().removeIf(Set::isEmpty);
        }
        return byTopic;
    }

    /**
     * Commits offsets again, so that those of quiet partitions do not expire just when their groups move. A group with members here refuses
     * that and needs none. An offset that expires all the same is copied anew.
     */
    private void renew(GroupKinds kinds, Map<String, Map<TopicPartition, OffsetAndMetadata>> offsets) {
        renewedNanos = System.nanoTime();
        offsets.keySet().removeAll(kinds.shares());
        Map<String, KafkaFuture<Void>> sent = new HashMap<>();
        offsets.forEach((group, same) -> sent.put(group, kinds.commit(committer.admin(), group, same)));
        Answers.of(sent).failures().forEach((group, failure) -> {
            if (!GroupPositions.hasMembers(failure)) {
                LOG.warn("A link cannot renew the offsets of group {}: {}", group, Answers.reason(failure));
            }
        });
    }

    /** The first few, for a message. */
    public static String named(Collection<?> things) {
        return things.stream().limit(NAMED).map(Object::toString).collect(Collectors.joining(", "))
                + (things.size() > NAMED ? " and others" : "");
    }
}
