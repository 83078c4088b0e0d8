package io.ottla.mirror.link.watch;

import static java.util.Objects.requireNonNull;

import io.ottla.clients.ClusterClients;
import io.ottla.mirror.link.admin.Answers;
import io.ottla.mirror.link.admin.Link;
import io.ottla.mirror.link.admin.LinkAdmin;
import io.ottla.mirror.link.admin.MirrorTopic;
import io.ottla.mirror.link.admin.Notes;
import io.ottla.mirror.link.watch.CommittedSearch.Checked;
import io.ottla.parts.MirrorState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * Compares the promoted topics of one link with their sources (safety rule L17). The keeper has one, and a command makes its own.
 * A failover is not watched: its operator has accepted a loss, and in a drill the source goes on. Blocks.
 */
public final class SourceWatch {
    private static final Duration SAVE_EVERY = Duration.ofMinutes(1);

    private final LinkAdmin target;
    private final Duration timeout;
    private final Map<Tail, Checked> known = new HashMap<>();
    private long savedNanos = System.nanoTime() - SAVE_EVERY.toNanos();

    /** A checked connection to the source. */
    public record Source(LinkAdmin admin, ClusterClients clients) {}

    /** A partition after one promote. Each failover has a higher epoch, so that nothing carries over to the next. */
    private record Tail(TopicPartition partition, long failoverEpoch) {
        static Tail of(MirrorTopic topic, TopicPartition partition) {
            return new Tail(partition, SourceWatch.failoverEpoch(topic));
        }

        String subject() {
            return partition.topic() + " " + partition.partition() + " " + failoverEpoch;
        }

        long noted(Map<String, String> notes) {
            String offset = notes.getOrDefault(subject(), "");
            return offset.matches("\\d{1,18}") ? Long.parseLong(offset) : 0;
        }
    }

    public SourceWatch(LinkAdmin target, Duration timeout) {
        this.target = target;
        this.timeout = timeout;
    }

    /** Those of the topics that a promote has made writable. */
    public static List<MirrorTopic> promoted(Link link, Collection<MirrorTopic> topics) {
        Set<String> noted = Notes.SOURCE_FROZEN.read(link).keySet();
        return topics.stream()
                .filter(topic -> topic.is(MirrorState.WRITABLE) && noted.contains(topic.name()))
                .toList();
    }

    /**
     * Compares topics that have left the link. Of those that failed over, it only tells whether their source was recreated.
     * No failure of a cluster is thrown.
     *
     * @param budget after this time it begins to read no further records
     */
    public LeftBehind compare(Link link, Collection<MirrorTopic> former, Supplier<Source> connect, Duration budget) {
        LeftBehind found = LeftBehind.nothing();
        Map<String, MirrorTopic> promoted = new HashMap<>();
        promoted(link, former).forEach(topic -> promoted.put(topic.name(), topic));
        known.keySet().removeIf(tail -> !promoted.containsKey(tail.partition().topic()));
        if (former.isEmpty()) {
            return found;
        }
        try {
            Source source = connect.get();
            List<String> same = sameTopics(source.admin(), former, found);
            same.retainAll(promoted.keySet());
            found.unknown().keySet().retainAll(promoted.keySet());
            read(source, grown(link, source.admin(), same, promoted, found), budget, found);
            if (!link.findsTopics() && !promoted.isEmpty()) {
                findUnmirrored(link, source.admin(), found);
            }
        } catch (KafkaException e) {
            promoted.keySet().forEach(topic -> found.unknown().put(topic, Answers.reason(e)));
        }
        return found;
    }

    /** A link that has promoted all its topics mirrors no new one, so the records of such a topic stay behind too. */
    private void findUnmirrored(Link link, LinkAdmin source, LeftBehind found) {
        Set<String> topics = new HashSet<>(source.topicNames());
        topics.removeIf(topic -> !link.settings().selectsTopic(topic));
        topics.removeAll(Notes.FAILED_OVER.read(link).keySet());
        target.topicsOf(link.name()).forEach(topics::remove);
        if (topics.isEmpty()) {
            return;
        }
        topics.removeAll(source.copiesOf(target, topics).keySet());
        Map<TopicPartition, Long> ends = source.allEnds(topics);
        source.starts(ends.keySet()).values().forEach((partition, start) -> {
            long offsets = ends.getOrDefault(partition, 0L) - start;
            if (offsets > 0) {
                found.unmirrored().add(partition.topic());
                found.offsets().merge(partition.topic(), offsets, Long::sum);
            }
        });
    }

    /** The topics whose source is still the topic that was copied, and has not become a copy of this one since. */
    private List<String> sameTopics(LinkAdmin source, Collection<MirrorTopic> former, LeftBehind found) {
        var originals = source.topics(MirrorTopic.namesOf(former));
        originals.failures().values().removeIf(UnknownTopicOrPartitionException.class::isInstance);
        originals.failures().forEach((topic, failure) -> found.unknown().put(topic, Answers.reason(failure)));
        Map<String, MirrorTopic> copies =
                source.copiesOf(target, originals.values().keySet());
        List<String> same = new ArrayList<>();
        for (MirrorTopic topic : former) {
            TopicDescription original = originals.values().get(topic.name());
            MirrorTopic copy = copies.get(topic.name());
            if (original == null || (copy != null && followedLater(copy, topic))) {
                continue;
            }
            (topic.isCopyOf(original) ? same : found.recreated()).add(topic.name());
        }
        return same;
    }

    private static boolean followedLater(MirrorTopic copy, MirrorTopic here) {
        return copy.isLinked() || copy.is(MirrorState.CLOSING) || failoverEpoch(copy) > failoverEpoch(here);
    }

    private static long failoverEpoch(MirrorTopic topic) {
        return topic.number(new TopicPartition(topic.name(), 0), "failover.epoch")
                .orElse(-1L);
    }

    /** Notes the ends of the partitions that have grown since their promote, and returns those partitions. */
    private List<Tail> grown(
            Link link, LinkAdmin source, List<String> topics, Map<String, MirrorTopic> promoted, LeftBehind found) {
        Map<String, String> accepted = Notes.ACCEPTED.read(link);
        Map<String, String> compared = Notes.COMPARED.read(link);
        List<Tail> grown = new ArrayList<>();
        source.allEnds(topics).forEach((partition, end) -> {
            MirrorTopic topic = requireNonNull(promoted.get(partition.topic()));
            Tail tail = Tail.of(topic, partition);
            // A partition that the source has got since has no end of mirroring.
            long from = Math.max(
                    topic.number(partition, "end.offset").orElse(0L),
                    Math.max(tail.noted(accepted), tail.noted(compared)));
            if (end < 0) {
                found.unknown().put(topic.name(), "the source does not tell the end of " + partition);
            } else if (end > from) {
                known.merge(tail, new Checked(from, false), (old, fresh) -> old.offset() >= from ? old : fresh);
                found.ends().put(partition, end);
                grown.add(tail);
            }
        });
        return grown;
    }

    private void read(Source source, List<Tail> grown, Duration budget, LeftBehind found) {
        List<TopicPartition> partitions = grown.stream().map(Tail::partition).toList();
        var starts = source.admin().starts(partitions).all();
        var stable =
                source.admin().ends(partitions, IsolationLevel.READ_COMMITTED).all();
        long deadline = System.nanoTime() + budget.toNanos();
        BooleanSupplier mayGoOn = () -> System.nanoTime() - deadline < 0;
        // A busy partition must not take all the time in every round.
        Collections.shuffle(grown);
        try (CommittedSearch reader = new CommittedSearch(source.clients(), timeout)) {
            for (Tail tail : grown) {
                TopicPartition partition = tail.partition();
                Checked state = requireNonNull(known.get(tail));
                long start = starts.getOrDefault(partition, 0L);
                long until = stable.getOrDefault(partition, 0L);
                try {
                    if (!state.missing() && state.offset() < until && mayGoOn.getAsBoolean()) {
                        // Offsets that the source has deleted count as missing.
                        state = start > state.offset()
                                ? new Checked(state.offset(), true)
                                : reader.firstRecord(partition, state.offset(), until, mayGoOn);
                        known.put(tail, state);
                    }
                } catch (KafkaException e) {
                    found.unknown().put(partition.topic(), Answers.reason(e));
                    continue;
                }
                long rest = found.ends().getOrDefault(partition, 0L) - state.offset();
                if (state.missing()) {
                    found.offsets().merge(partition.topic(), Math.max(1, rest), Long::sum);
                } else if (rest > 0) {
                    found.unfinished().add(partition.topic());
                }
            }
        }
    }

    /**
     * Stores how far the sources have only markers and aborted records, so that commands and later keepers need not read those again. It also forgets the
     * notes of topics that are no longer watched.
     */
    public void save(Link link, Collection<MirrorTopic> topics) {
        Set<String> watched = Set.copyOf(MirrorTopic.namesOf(promoted(link, topics)));
        for (Notes notes : List.of(Notes.ACCEPTED, Notes.COMPARED)) {
            notes.forget(target, link, subject -> !watched.contains(subject.split(" ", 2)[0]));
        }
        if (System.nanoTime() - savedNanos < SAVE_EVERY.toNanos()) {
            return;
        }
        Map<String, String> stored = Notes.COMPARED.read(link);
        Map<String, String> changed = new HashMap<>();
        known.forEach((tail, state) -> {
            if (state.offset() > tail.noted(stored)) {
                changed.put(tail.subject(), String.valueOf(state.offset()));
            }
        });
        if (!changed.isEmpty()) {
            savedNanos = System.nanoTime();
            Notes.COMPARED.put(target, link.name(), changed.keySet(), subject -> changed.getOrDefault(subject, ""));
        }
    }

    /** Gives up what the source of a topic has taken so far. */
    public void accept(Link link, MirrorTopic topic, LeftBehind found) {
        Map<String, String> ends = new HashMap<>();
        found.ends().forEach((partition, end) -> {
            if (partition.topic().equals(topic.name())) {
                ends.put(Tail.of(topic, partition).subject(), end.toString());
            }
        });
        Notes.ACCEPTED.put(target, link.name(), ends.keySet(), subject -> ends.getOrDefault(subject, ""));
    }
}
