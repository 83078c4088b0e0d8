package io.ottla.actors.simulation.cluster;

import io.ottla.actors.metadata.MetadataImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Checks the {@link Invariant}s of logs and processes, each at the step at which it could be broken. */
final class Invariants {
    /** An invariant that does not hold. */
    static final class Violation extends AssertionError {
        private static final long serialVersionUID = 1;

        final transient Invariant invariant;

        Violation(Invariant invariant, String what) {
            super(invariant + ": " + what);
            this.invariant = invariant;
        }
    }

    private record Term(int partition, int epoch) {}

    private record Acknowledged(long offset, long value) {}

    private record Known(long controllerTerm, long sequenceNr) {}

    /** How much of a log was compared already; of a log that was cut since, nothing. */
    private record Compared(long cuts, long shown, int acknowledged) {
        static final Compared NOTHING = new Compared(-1, 0, 0);
    }

    private final Map<Term, Integer> leaders = new HashMap<>();
    private final Map<Integer, List<SeenLog.@Nullable Entry>> shown = new HashMap<>();
    private final Map<Integer, List<Acknowledged>> acknowledged = new HashMap<>();
    private final Map<SeenLog, Compared> compared = new HashMap<>();
    private final Map<UUID, Known> known = new HashMap<>();
    private final Map<Integer, Long> purgedBelow = new HashMap<>();
    private final Set<Integer> excused = new HashSet<>();
    private final MetadataInvariants metadata;
    private final Trace trace;

    Invariants(Trace trace) {
        this.trace = trace;
        metadata = new MetadataInvariants(trace);
    }

    /** {@link Invariant#ONE_LEADER_IN_AN_EPOCH}. */
    void leads(int partition, int epoch, int node) {
        trace.tell(() -> "node " + node + " leads partition " + partition + " in epoch " + epoch);
        Integer before = leaders.putIfAbsent(new Term(partition, epoch), node);
        if (before != null && before != node) {
            throw new Violation(
                    Invariant.ONE_LEADER_IN_AN_EPOCH,
                    "nodes " + before + " and " + node + " lead partition " + partition + " in epoch " + epoch);
        }
    }

    /** {@link Invariant#SHOWN_IS_THE_SAME_EVERYWHERE}. */
    void shows(int partition, long offset, SeenLog.Entry entry) {
        if (excused.contains(partition)) {
            return;
        }
        List<SeenLog.@Nullable Entry> entries = shown.computeIfAbsent(partition, unused -> new ArrayList<>());
        while (entries.size() <= offset) {
            entries.add(null);
        }
        SeenLog.Entry before = entries.set((int) offset, entry);
        if (before != null && !before.equals(entry)) {
            throw new Violation(
                    Invariant.SHOWN_IS_THE_SAME_EVERYWHERE,
                    "partition " + partition + " showed " + before + " at offset " + offset + " and now shows "
                            + entry);
        }
    }

    /** Whether this record was below a watermark while the partition's promises held. */
    boolean wasShown(int partition, long offset, SeenLog.Entry entry) {
        List<SeenLog.@Nullable Entry> all = shown.getOrDefault(partition, List.of());
        return offset < all.size() && entry.equals(all.get((int) offset));
    }

    /** {@link Invariant#NOTHING_COMMITTED_IS_CUT}. */
    void cuts(int partition, int node, long offset, long highWatermark) {
        if (offset < highWatermark && !excused.contains(partition)) {
            throw new Violation(
                    Invariant.NOTHING_COMMITTED_IS_CUT,
                    "node " + node + " cuts partition " + partition + " at offset " + offset + ", below its watermark "
                            + highWatermark);
        }
    }

    /**
     * {@link Invariant#WATERMARK_STANDS_WHILE_TOO_FEW_ARE_IN_SYNC}: a leader's watermark moves.
     *
     * @param mayMove whether that is so by the metadata it has
     */
    void moves(int partition, int node, boolean mayMove) {
        if (!mayMove) {
            throw new Violation(
                    Invariant.WATERMARK_STANDS_WHILE_TOO_FEW_ARE_IN_SYNC,
                    "node " + node + " moves the watermark of partition " + partition);
        }
    }

    /** {@link Invariant#IMAGES_ADVANCE}. */
    void learned(UUID process, long controllerTerm, long sequenceNr) {
        Known before = known.put(process, new Known(controllerTerm, sequenceNr));
        if (before != null && (before.controllerTerm() > controllerTerm || before.sequenceNr() > sequenceNr)) {
            throw new Violation(
                    Invariant.IMAGES_ADVANCE,
                    "a process that knew event " + before.sequenceNr() + " of controller " + before.controllerTerm()
                            + " goes back to " + sequenceNr + " of " + controllerTerm);
        }
    }

    /**
     * {@link Invariant#FENCED_FOR_ITS_OWN_SILENCE}: a broker is about to be fenced because it is silent.
     *
     * @param silentForMs how long, in time in which this controller ran
     */
    void fences(int broker, long silentForMs, long allowedMs) {
        if (silentForMs <= allowedMs) {
            throw new Violation(
                    Invariant.FENCED_FOR_ITS_OWN_SILENCE,
                    "broker " + broker + " is fenced after " + silentForMs + " ms of the controller's time");
        }
    }

    /** A producer was told that its record is stored. */
    void acknowledged(int partition, long offset, long value) {
        trace.tell(() -> "acknowledged " + partition + "@" + offset + " = " + value);
        acknowledged.computeIfAbsent(partition, unused -> new ArrayList<>()).add(new Acknowledged(offset, value));
    }

    int acknowledged() {
        return acknowledged.values().stream().mapToInt(List::size).sum();
    }

    /** So many replicas were lost at once that the topic's settings do not promise anything any more. */
    void excuse(int partition) {
        if (excused.add(partition)) {
            trace.tell(() -> "nothing is promised any more of partition " + partition);
        }
    }

    /** Whether nothing is promised of this partition any more. */
    boolean isExcused(int partition) {
        return excused.contains(partition);
    }

    /** {@link Invariant#COMMITTED_IS_KEPT} and {@link Invariant#ACKNOWLEDGED_IS_KEPT}, of one replica. */
    void holds(int partition, int node, SeenLog log) {
        if (excused.contains(partition) || !metadata.counts(partition, node)) {
            return;
        }
        Compared before = compared.getOrDefault(log, Compared.NOTHING);
        if (before.cuts() != log.cuts()) {
            before = Compared.NOTHING;
        }
        List<Acknowledged> answers = acknowledged.getOrDefault(partition, List.of());
        for (Acknowledged answer : answers.subList(before.acknowledged(), answers.size())) {
            if (answer.offset() >= log.endOffset()
                    || log.find(answer.offset())
                            .filter(entry -> entry.value() != answer.value())
                            .isPresent()) {
                throw new Violation(
                        Invariant.ACKNOWLEDGED_IS_KEPT, lacks(partition, node, log, "record " + answer.value()));
            }
        }
        List<SeenLog.@Nullable Entry> all = shown.getOrDefault(partition, List.of());
        for (long offset = before.shown(); offset < all.size(); offset++) {
            SeenLog.Entry entry = all.get((int) offset);
            if (entry != null && !log.agrees(offset, entry)) {
                throw new Violation(
                        Invariant.COMMITTED_IS_KEPT, lacks(partition, node, log, entry + " at offset " + offset));
            }
        }
        for (long offset = Math.max(before.shown(), log.startOffset()); offset < all.size(); offset++) {
            if (log.find(offset).isEmpty() && !mayBeCompacted(partition, offset, log)) {
                throw new Violation(
                        Invariant.TABLE_IS_KEPT,
                        lacks(
                                partition,
                                node,
                                log,
                                "the last record of a key, " + all.get((int) offset) + " at offset " + offset));
            }
        }
        compared.put(log, new Compared(log.cuts(), all.size(), answers.size()));
    }

    /** A later record has replaced this one, or it is a tombstone and the log has nothing that it deletes. */
    boolean mayBeCompacted(int partition, long offset, SeenLog log) {
        List<SeenLog.@Nullable Entry> all = shown.getOrDefault(partition, List.of());
        long value = Objects.requireNonNull(all.get((int) offset)).value();
        int key = Table.keyOf(value);
        return all.subList((int) offset + 1, all.size()).stream()
                        .anyMatch(later -> later != null && Table.keyOf(later.value()) == key)
                || (Table.deletes(value)
                        && !Table.of(log, log.startOffset(), offset).containsKey(key));
    }

    /** A client has asked to delete the records below this offset. */
    void purged(int partition, long offset) {
        purgedBelow.merge(partition, offset, Math::max);
    }

    /** {@link Invariant#TABLE_IS_KEPT}: a log starts here now. Retention may delete the records with a value below {@code expiredBelow}. */
    void starts(int partition, int node, long offset, long expiredBelow) {
        List<SeenLog.@Nullable Entry> all = shown.getOrDefault(partition, List.of());
        if (excused.contains(partition) || offset <= purgedBelow.getOrDefault(partition, 0L)) {
            return;
        }
        if (offset > all.size()
                || Objects.requireNonNull(all.get((int) offset - 1)).value() >= expiredBelow) {
            throw new Violation(
                    Invariant.TABLE_IS_KEPT,
                    "node " + node + " deletes partition " + partition + " up to offset " + offset);
        }
    }

    /** Whether this log has everything that was ever below a watermark. */
    boolean isComplete(int partition, SeenLog log) {
        List<SeenLog.@Nullable Entry> all = shown.getOrDefault(partition, List.of());
        return !log.isUnread()
                && all.size() <= log.endOffset()
                && IntStream.range(0, all.size())
                        .allMatch(offset -> all.get(offset) == null || log.agrees(offset, all.get(offset)));
    }

    private static String lacks(int partition, int node, SeenLog log, String what) {
        return "node " + node + " counts for partition " + partition + " and lacks " + what + "; its log ends at "
                + log.endOffset();
    }

    /** {@link #holds} on every disk, but those of which the controller has yet to hear that they lost something. */
    void holdEverywhere(List<SimulatedNode> nodes) {
        nodes.stream()
                .filter(node -> !node.mayLack())
                .forEach(node -> node.logs().forEach((partition, log) -> holds(partition, node.id(), log)));
    }

    /** The metadata has changed: {@link MetadataInvariants}. */
    void committed(MetadataImage image) {
        metadata.committed(image);
    }
}
