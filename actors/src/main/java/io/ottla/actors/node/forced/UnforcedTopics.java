package io.ottla.actors.node.forced;

import io.ottla.actors.partition.Partition;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.state.ForceCheck;
import io.ottla.storage.config.LogConfig;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;

/**
 * Decides the list of topics whose replicas on this node may have counted for records that their disk lacks. After a crash, the replicas of
 * all other topics stay eligible (safety rule M13). So the list on disk must never be too short:
 *
 * <ul>
 *   <li>A topic that stops being durable stays durable here until the list on disk has it.
 *   <li>A topic that becomes durable, or is found at the start, leaves the list once its replicas have forced their older records.
 * </ul>
 *
 * <p>It has no I/O of its own, and belongs to one process. Confined to the node's actor.
 */
public final class UnforcedTopics {
    /** The longest list, because a registration carries it. */
    private static final int MAX_TOPICS = 500;

    private final Function<Uuid, Collection<PartitionHandle>> replicas;
    private final Set<Uuid> notDurable = new HashSet<>();
    private final Map<Uuid, Map<PartitionHandle, ForceCheck>> forcing = new HashMap<>();

    /** The topics that are not durable, and wait for the list. */
    private final Set<Uuid> waiting = new HashSet<>();

    /** The last list whose write has begun. */
    private Listed begun = Listed.ALL;

    /** The topics that each list has which may be on disk now. */
    private Listed certain = Listed.ALL;

    private Write write = Write.DONE;

    /** The state of the last write. */
    private enum Write {
        DONE,
        RUNNING,
        FAILED,
        TO_REPEAT
    }

    /**
     * A list.
     *
     * @param topics empty for all topics, which is what a process has before its first list
     */
    public record Listed(Optional<Set<Uuid>> topics) {
        private static final Listed ALL = new Listed(Optional.empty());

        private boolean has(Uuid topic) {
            return topics.map(ids -> ids.contains(topic)).orElse(true);
        }

        private Listed sharedWith(Listed other) {
            return topics.map(ids -> new Listed(Optional.of(
                            Set.copyOf(ids.stream().filter(other::has).toList()))))
                    .orElse(other);
        }
    }

    /** Creates the state of a process. {@code replicas} gives the node's replicas of a topic that have a log. */
    public UnforcedTopics(Function<Uuid, Collection<PartitionHandle>> replicas) {
        this.replicas = replicas;
    }

    /** The node has replicas of this topic at its start. The page cache may have the only copy of their last records. */
    public void found(Uuid topic) {
        if (!notDurable.contains(topic)) {
            ask(topic, forcing.computeIfAbsent(topic, _ -> new HashMap<>()));
        }
    }

    /** The settings for the replicas of a topic that has these. All its replicas must get them before the next {@link #check}. */
    public LogConfig configure(Uuid topic, LogConfig wanted) {
        waiting.remove(topic);
        if (wanted.isDurable()) {
            if (notDurable.remove(topic)) {
                forcing.put(topic, new HashMap<>());
            }
            return wanted;
        }
        forcing.remove(topic);
        notDurable.add(topic);
        if (certain.has(topic)) {
            return wanted;
        }
        waiting.add(topic);
        return wanted.toBuilder().flushMessages(1).build();
    }

    /** The node has no replica of this topic any more. */
    public void forget(Uuid topic) {
        notDurable.remove(topic);
        forcing.remove(topic);
        waiting.remove(topic);
    }

    /** Asks the replicas that have older records to force. Call it periodically. A failed write becomes due again. */
    public void check() {
        forcing.entrySet().removeIf(topic -> ask(topic.getKey(), topic.getValue()));
        if (write == Write.FAILED) {
            write = Write.TO_REPEAT;
        }
    }

    /** Returns whether all replicas of the topic have passed. */
    private boolean ask(Uuid topic, Map<PartitionHandle, ForceCheck> checks) {
        Collection<PartitionHandle> here = replicas.apply(topic);
        checks.keySet().retainAll(new HashSet<>(here));
        boolean passed = true;
        for (PartitionHandle replica : here) {
            // A replica that is opening its log queues its commands, so it is asked only once.
            boolean listens = !checks.containsKey(replica) || replica.view() != null;
            ForceCheck check = checks.computeIfAbsent(replica, _ -> new ForceCheck());
            if (!check.hasPassed()) {
                passed = false;
                if (listens) {
                    replica.tell(new Partition.CheckForced(check));
                }
            }
        }
        return passed;
    }

    /** The list to write now, if it has changed. {@link #written} or {@link #notWritten} must follow before there is another. */
    public Optional<Listed> beginWrite() {
        Listed wanted = wanted();
        if (write != Write.TO_REPEAT && (write != Write.DONE || wanted.equals(begun))) {
            return Optional.empty();
        }
        write = Write.RUNNING;
        begun = wanted;
        certain = certain.sharedWith(wanted);
        return Optional.of(wanted);
    }

    private Listed wanted() {
        if (notDurable.size() + forcing.size() > MAX_TOPICS) {
            return Listed.ALL;
        }
        Set<Uuid> topics = new HashSet<>(notDurable);
        topics.addAll(forcing.keySet());
        return new Listed(Optional.of(Set.copyOf(topics)));
    }

    /** The disk has the last list. Returns the topics whose replicas must be {@link #configure configured} again. */
    public Set<Uuid> written() {
        write = Write.DONE;
        certain = begun;
        return Set.copyOf(waiting.stream().filter(certain::has).toList());
    }

    /** The write has failed, so the disk has the last list or an earlier one. */
    public void notWritten() {
        write = Write.FAILED;
    }
}
