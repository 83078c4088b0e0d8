package io.ottla.coordinators.group.state.share;

import io.ottla.coordinators.group.state.assignor.PartitionSet;
import io.ottla.coordinators.group.state.assignor.TopicFacts;
import io.ottla.coordinators.group.state.assignor.TopicsView;
import io.ottla.coordinators.group.state.consumer.MetadataWatch;
import io.ottla.coordinators.runtime.state.Moment;
import io.ottla.coordinators.runtime.state.Outcome;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;

/** A share group as it will be when the records of one heartbeat are committed. */
final class ShareDraft {
    private final ShareGroup group;
    private final TopicsView topics;
    private final Moment now;
    private final Outcome.Builder out;
    private StatePartitions states;
    private int targetEpoch;
    private boolean updated;
    private Map<String, PartitionSet> targets;

    ShareDraft(ShareGroup group, Moment now, Outcome.Builder out) {
        this.group = group;
        this.topics = group.context.topics().get();
        this.now = now;
        this.out = out;
        this.states = group.states;
        this.targetEpoch = group.targetEpoch.epoch();
        this.targets = group.targets;
    }

    /** Brings epoch, states and targets up to date with the topics and with this member's wishes. */
    void update(String memberId, ShareSubscription subscription) {
        SortedSet<String> names = subscription.topicNames();
        ShareSubscription before = group.subscriptions.get(memberId);
        boolean wishesChanged = before == null || !before.topicNames().equals(names);
        if (!wishesChanged && group.metadata.hasSeen(topics) && group.epoch() == targetEpoch) {
            return;
        }
        updated = true;
        group.metadata.saw(topics);
        Map<String, SortedSet<String>> wishes = topicNames(group);
        wishes.put(memberId, names);
        SortedSet<String> subscribed = union(wishes);
        PartitionSet wanted = StatePartitions.allOf(subscribed.stream().flatMap(name -> topics.topic(name).stream()));
        states = states.wanting(wanted, topics);
        PartitionSet assignable = wanted.filter(states.initialized()::contains);
        long hash = MetadataWatch.hash(subscribed, topics);
        boolean bumps = wishesChanged
                || hash != group.epoch.mark()
                || (group.epoch() == targetEpoch && !assignable.equals(allTargets()));
        int epoch = bumps ? group.bump(hash, out) : group.epoch();
        group.write(states, out);
        // A group without any partitions does not wait for the interval, so a new queue begins at once.
        if (epoch > targetEpoch
                && (isIntervalOver() || (allTargets().isEmpty() && !assignable.isEmpty() && !isInitializing()))) {
            retarget(
                    epoch,
                    targets(
                            topicIds(wishes),
                            assignable,
                            member -> member.equals(memberId)
                                    ? subscription.readsAll()
                                    : Objects.requireNonNull(group.subscriptions.get(member))
                                            .readsAll()));
        }
    }

    private Map<String, PartitionSet> targets(
            SortedMap<String, Set<Uuid>> wishes, PartitionSet assignable, Predicate<String> readsAll) {
        SortedMap<String, Set<Uuid>> sharing = new TreeMap<>(wishes);
        sharing.keySet().removeIf(readsAll);
        Map<String, PartitionSet> next = new TreeMap<>(SimpleAssignor.assign(sharing, assignable, targets));
        wishes.forEach((member, wanted) ->
                next.computeIfAbsent(member, _ -> assignable.filter((topic, number) -> wanted.contains(topic))));
        return next;
    }

    private PartitionSet allTargets() {
        PartitionSet.Builder all = new PartitionSet.Builder();
        targets.values().forEach(target -> target.forEach(all::add));
        return all.build();
    }

    private boolean isIntervalOver() {
        long sinceMs = now.wallMs() - group.targetEpoch.mark();
        return sinceMs < 0 || sinceMs >= group.context.settings().get().assignmentIntervalMs();
    }

    private SortedMap<String, Set<Uuid>> topicIds(Map<String, SortedSet<String>> wishes) {
        SortedMap<String, Set<Uuid>> ids = new TreeMap<>();
        wishes.forEach((member, names) -> ids.put(member, idsOf(names)));
        return ids;
    }

    private Set<Uuid> idsOf(Set<String> names) {
        return names.stream()
                .flatMap(name -> topics.topic(name).stream())
                .map(TopicFacts::id)
                .collect(Collectors.toSet());
    }

    private void retarget(int epoch, Map<String, PartitionSet> next) {
        next.forEach((member, target) -> {
            if (!Objects.equals(target, targets.get(member))) {
                out.write(new ShareRecord.Targeted(group.id, member, Optional.of(target)));
            }
        });
        out.write(new ShareRecord.TargetEpoch(group.id, Optional.of(new ShareRecord.Stamp(epoch, now.wallMs()))));
        targets = next;
        targetEpoch = epoch;
    }

    /** Gives the member its target. A target that is not up to date yet loses the topics that are deleted or that the member has left. */
    ShareAssignment assign(String memberId, ShareAssignment told, Set<String> names) {
        if (told.memberEpoch() == targetEpoch && !updated) {
            return told;
        }
        Set<Uuid> subscribed = idsOf(names);
        PartitionSet target = targets.getOrDefault(memberId, PartitionSet.EMPTY)
                .filter((topic, number) -> subscribed.contains(topic));
        ShareAssignment next = new ShareAssignment(
                targetEpoch, told.memberEpoch() == targetEpoch ? told.previousEpoch() : told.memberEpoch(), target);
        if (!next.equals(told)) {
            out.write(new ShareRecord.Assigned(group.id, memberId, Optional.of(next)));
        }
        return next;
    }

    boolean isInitializing() {
        return !states.initializing().isEmpty();
    }

    static Map<String, SortedSet<String>> topicNames(ShareGroup group) {
        Map<String, SortedSet<String>> names = new HashMap<>();
        group.subscriptions.forEach((member, subscription) -> names.put(member, subscription.topicNames()));
        return names;
    }

    static SortedSet<String> union(Map<String, SortedSet<String>> wishes) {
        return wishes.values().stream().flatMap(Set::stream).collect(Collectors.toCollection(TreeSet::new));
    }
}
