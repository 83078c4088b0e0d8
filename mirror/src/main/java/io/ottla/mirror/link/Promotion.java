package io.ottla.mirror.link;

import io.ottla.mirror.link.admin.Answers;
import io.ottla.mirror.link.admin.Link;
import io.ottla.mirror.link.admin.LinkAdmin;
import io.ottla.mirror.link.admin.MirrorAction;
import io.ottla.mirror.link.admin.MirrorTopic;
import io.ottla.mirror.link.admin.Notes;
import io.ottla.mirror.link.groups.GroupSync;
import io.ottla.parts.MirrorState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** The keeper's steps of a promote. All are idempotent, so another keeper can continue from the link's notes. */
public final class Promotion {
    public static final String REQUESTED = "requested";
    public static final String CANCELLED = "cancelled";

    private final PromoteRule rule = new PromoteRule();
    private final LinkAdmin target;
    /** The topics whose sources the last step has seen read-only. */
    private final Set<String> frozenSources = new HashSet<>();

    /** Copies the ACLs and the group offsets of some mirrors, and returns the problems by subject. */
    interface Sync {
        Map<String, String> run(List<MirrorTopic> mirrors, boolean last);
    }

    Promotion(LinkAdmin target) {
        this.target = target;
    }

    public static Set<String> topics(Link link, String note) {
        Map<String, String> notes = Notes.PROMOTE.read(link);
        notes.values().removeIf(text -> !text.equals(note));
        return notes.keySet();
    }

    /** Removes the notes of topics that have failed over. */
    void forgetFinished(Link link, Map<String, MirrorTopic> mirrors) {
        Set<String> finished = Notes.PROMOTE.read(link).keySet();
        finished.retainAll(mirrors.keySet());
        mirrors.values().stream()
                .filter(MirrorTopic::isLinked)
                .map(MirrorTopic::name)
                .forEach(finished::remove);
        Notes.PROMOTE.remove(target, link.name(), finished);
        Set<String> requested = topics(link, REQUESTED);
        for (Notes notes : List.of(Notes.SKIP_GROUPS, Notes.DEADLINE)) {
            notes.forget(
                    target,
                    link,
                    topic -> !mirrors.containsKey(topic) || !mirrors.get(topic).isLinked());
        }
        Notes.SOURCE_FROZEN.forget(
                target,
                link,
                topic -> !mirrors.containsKey(topic) || (mirrors.get(topic).isLinked() && !requested.contains(topic)));
    }

    /** Cancels those of the topics' promotes that are pending. The keeper then makes their sources writable again. */
    public static void cancel(LinkAdmin target, Link link, Set<String> topics) {
        Set<String> promoting = topics(link, REQUESTED);
        promoting.retainAll(topics);
        Notes.PROMOTE.put(target, link.name(), promoting, topic -> CANCELLED);
        Notes.SWAP.forget(target, link, promoting::contains);
        Notes.SEARCH_ENDED.forget(target, link, entry -> !promoting.isEmpty());
        // These go last, because until then they hold up the topics that are not cancelled yet.
        Notes.DEADLINE.forget(target, link, topics::contains);
    }

    /** A promote with a deadline ends even if its command has gone. */
    void cancelOverdue(Link link, long nowMs) {
        Map<String, String> overdue = Notes.DEADLINE.read(link);
        overdue.values().removeIf(deadline -> deadline.matches("\\d{1,18}") && Long.parseLong(deadline) > nowMs);
        cancel(target, link, overdue.keySet());
    }

    /** Makes the source topics writable again whose promotes were cancelled, or whose mirrors were deleted. */
    void undoCancelled(Link link, LinkAdmin source, Set<String> existing) {
        Map<String, String> notes = Notes.PROMOTE.read(link);
        Set<String> cancelled = notes.keySet();
        notes.entrySet().removeIf(note -> note.getValue().equals(REQUESTED) && existing.contains(note.getKey()));
        // The controller refuses this once a failover has begun. The source must then stay read-only.
        Map<String, KafkaException> refusals = target.act(MirrorAction.RESUME, cancelled, true);
        cancelled.removeIf(topic -> refusals.containsKey(topic)
                ? !(refusals.get(topic) instanceof UnknownTopicOrPartitionException)
                : REQUESTED.equals(notes.get(topic)));
        asOwner(source, MirrorAction.UNFREEZE, cancelled).forEach((topic, refusal) -> {
            if (!LinkAdmin.isUnsupported(refusal)) {
                cancelled.remove(topic);
            }
        });
        Notes.PROMOTE.remove(target, link.name(), cancelled);
    }

    /** Takes the promotes of {@code mirrors} as far as possible, and returns what each still waits for. */
    Map<String, String> advance(
            Link link, LinkAdmin source, Collection<MirrorTopic> all, List<MirrorTopic> mirrors, Sync sync) {
        rule.retain(Set.copyOf(MirrorTopic.partitionsOf(mirrors)));
        List<Function<List<MirrorTopic>, Map<String, String>>> steps = List.of(
                // The source is frozen only if the rest is likely to succeed soon.
                topics -> lagging(source, topics),
                topics -> unsynced(link, topics, sync.run(topics, false)),
                topics -> prepare(source, topics),
                topics -> unsynced(link, topics, sync.run(topics, true)),
                // A source that cannot be frozen may have taken writes during the sync.
                topics -> prepare(source, topics),
                topics -> failOver(link, topics));
        Map<String, String> waiting = new TreeMap<>();
        List<MirrorTopic> ready = new ArrayList<>(mirrors);
        Map<String, String> deadlines = Notes.DEADLINE.read(link);
        deadlines
                .keySet()
                .retainAll(Set.copyOf(MirrorTopic.namesOf(
                        all.stream().filter(MirrorTopic::isLinked).toList())));
        for (var step : steps) {
            waiting.putAll(PromoteRule.heldByOthers(deadlines, Set.copyOf(MirrorTopic.namesOf(ready))));
            ready.removeIf(mirror -> waiting.containsKey(mirror.name()));
            if (!ready.isEmpty()) {
                waiting.putAll(step.apply(ready));
                ready.removeIf(mirror -> waiting.containsKey(mirror.name()));
            }
        }
        return waiting;
    }

    private Map<String, String> lagging(LinkAdmin source, List<MirrorTopic> mirrors) {
        List<TopicPartition> partitions = MirrorTopic.partitionsOf(mirrors);
        var written = source.ends(partitions, IsolationLevel.READ_UNCOMMITTED).values();
        var copied = target.ends(partitions, IsolationLevel.READ_UNCOMMITTED).values();
        Map<String, String> behind = new TreeMap<>();
        for (MirrorTopic mirror : mirrors) {
            for (TopicPartition each : mirror.partitions()) {
                if (!mirror.isCopying(each)) {
                    behind.put(mirror.name(), each + ", which is " + mirror.text(each, "state"));
                } else if (!PromoteRule.mayFreeze(written.getOrDefault(each, -1L), copied.getOrDefault(each, -1L))) {
                    behind.putIfAbsent(mirror.name(), each + " to catch up with the source");
                }
            }
        }
        return behind;
    }

    private static Map<String, String> unsynced(Link link, List<MirrorTopic> mirrors, Map<String, String> problems) {
        Map<String, String> waiting = new TreeMap<>();
        Set<String> skipping = Notes.SKIP_GROUPS.read(link).keySet();
        for (MirrorTopic mirror : mirrors) {
            String refused = problems.get(GroupSync.REFUSED + mirror.name());
            if (refused != null && !skipping.contains(mirror.name())) {
                waiting.put(
                        mirror.name(),
                        "groups: " + refused
                                + "; stop the members for a moment, or promote with --skip-groups (HTTP: skip_groups=true)");
            }
        }
        problems.keySet().removeIf(subject -> subject.startsWith(GroupSync.REFUSED));
        if (!problems.isEmpty()) {
            String obstacle = "the last sync (resume cancels the promote): " + String.join("; ", problems.values());
            mirrors.forEach(mirror -> waiting.put(mirror.name(), obstacle));
        }
        return waiting;
    }

    private Map<String, String> failOver(Link link, List<MirrorTopic> mirrors) {
        Map<String, Map<String, String>> conditions = new HashMap<>();
        mirrors.forEach(mirror -> conditions.put(mirror.name(), Notes.PROMOTE.condition(mirror.name(), REQUESTED)));
        Notes.SOURCE_FROZEN.put(
                target, link.name(), conditions.keySet(), topic -> String.valueOf(frozenSources.contains(topic)));
        Map<String, String> waiting = new TreeMap<>();
        target.changeMirrors(MirrorAction.FAILOVER, conditions, false)
                .forEach((topic, refusal) -> waiting.put(topic, "the failover: " + Answers.reason(refusal)));
        conditions.keySet().removeAll(waiting.keySet());
        Notes.FAILED_OVER.put(target, link.name(), conditions.keySet(), topic -> "");
        Notes.PROMOTE.remove(target, link.name(), conditions.keySet());
        return waiting;
    }

    /** Freezes the source topics where that is possible, and returns what each mirror still waits for. */
    private Map<String, String> prepare(LinkAdmin source, List<MirrorTopic> mirrors) {
        List<TopicPartition> partitions = MirrorTopic.partitionsOf(mirrors);
        Map<String, String> waiting = new TreeMap<>();

        List<String> names = mirrors.stream().map(MirrorTopic::name).toList();
        Map<String, MirrorTopic> frozen = freeze(source, names, waiting);
        frozenSources.clear();
        frozenSources.addAll(frozen.keySet());
        var originals = source.topics(names).values();
        var copied = target.ends(partitions, IsolationLevel.READ_UNCOMMITTED).values();
        var stable = source.ends(partitions, IsolationLevel.READ_COMMITTED).values();
        var written = source.ends(partitions, IsolationLevel.READ_UNCOMMITTED).values();
        for (MirrorTopic mirror : mirrors) {
            TopicDescription original = originals.get(mirror.name());
            if (original == null
                    || original.partitions().size() != mirror.partitions().size()) {
                waiting.putIfAbsent(mirror.name(), "the same partitions in both clusters");
            }
            Optional<MirrorTopic> readOnly = Optional.ofNullable(frozen.get(mirror.name()));
            for (TopicPartition partition : mirror.partitions()) {

                long finalEnd = readOnly.flatMap(topic -> topic.number(partition, "frozen.offset"))
                        .orElse(-1L);
                var ends = new PromoteRule.Ends(
                        Math.max(finalEnd, written.getOrDefault(partition, -1L)),
                        stable.getOrDefault(partition, -1L),
                        copied.getOrDefault(partition, -1L));
                rule.obstacle(partition, ends, readOnly.isPresent(), System.nanoTime())
                        .ifPresent(obstacle -> waiting.putIfAbsent(mirror.name(), obstacle));
            }
        }
        return waiting;
    }

    private Map<String, MirrorTopic> freeze(LinkAdmin source, List<String> names, Map<String, String> waiting) {
        Map<String, KafkaException> refusals = asOwner(source, MirrorAction.FREEZE, names);
        refusals.values().removeIf(refusal -> !LinkAdmin.isUnsupported(refusal));
        List<String> freezing =
                names.stream().filter(name -> !refusals.containsKey(name)).toList();
        Map<String, MirrorTopic> frozen = source.mirrors(freezing);
        frozen.values().removeIf(topic -> !topic.is(MirrorState.READ_ONLY));
        freezing.stream()
                .filter(name -> !frozen.containsKey(name))
                .forEach(name -> waiting.put(name, "the source topic to end its transactions and become read-only"));
        return frozen;
    }

    /** A source can have mirrors in several clusters. Each takes back only its own freeze. */
    private Map<String, KafkaException> asOwner(LinkAdmin source, MirrorAction action, Collection<String> topics) {
        Map<String, Map<String, String>> arguments = new HashMap<>();
        if (!topics.isEmpty()) {
            Map<String, String> owner = Map.of("owner", target.clusterId());
            topics.forEach(topic -> arguments.put(topic, owner));
        }
        return source.changeMirrors(action, arguments, false);
    }
}
