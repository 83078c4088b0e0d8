package io.ottla.tier.work;

import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.tier.copy.ProgressListener;
import io.ottla.tier.copy.Round;
import io.ottla.tier.copy.Sweep;
import io.ottla.tier.format.Keys;
import io.ottla.tier.read.Indexes;
import io.ottla.tier.state.StoreHistory;
import io.ottla.tier.store.Priority;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/** Gets the objects that count no more out of one partition's folder: after each commit by their keys, and once a day by a listing. */
final class PartitionSweeps {
    private static final long UNPLANNED = -1;
    private static final long RECHECK_MS = 30_000;
    private static final long RECHECK_HOLE_MS = 600_000;

    private final Shared shared;
    private final Janitor janitor;
    private final TopicIdPartition id;
    private final Uuid storedAs;
    private final String folder;
    private final BooleanSupplier ended;
    private long dueMs = UNPLANNED;
    private int adoptedFolders;
    private boolean running;
    private Optional<String> objection = Optional.empty();
    private Optional<Sweep.Hole> hole = Optional.empty();

    PartitionSweeps(Shared shared, Janitor janitor, TopicIdPartition id, Uuid storedAs, BooleanSupplier ended) {
        this.shared = shared;
        this.janitor = janitor;
        this.id = id;
        this.storedAs = storedAs;
        this.folder = shared.binding().keys().partition(new TopicIdPartition(storedAs, id.topicPartition()));
        this.ended = ended;
    }

    /** Why the last sweep deleted nothing (safety rule T13). */
    Optional<String> objection() {
        return objection;
    }

    /** What the last sweep has missed in the store, unless the log start has passed it. */
    Optional<String> loss(TierPointer pointer) {
        return hole.filter(one -> one.nextOffset() > pointer.start()).map(Sweep.Hole::text);
    }

    String folder() {
        return folder;
    }

    /** The first sweep comes soon, because an earlier leader or process may have left objects. */
    void look(Situation now) {
        long nowMs = shared.host().uptimeMs();
        if (dueMs == UNPLANNED) {
            dueMs = nowMs + delayMs(now);
        }
        if (now.topic().adopted().size() != adoptedFolders) {
            adoptedFolders = now.topic().adopted().size();
            planIn(delayMs(now));
        }
        boolean knowsLog = now.log().isPresent() || !now.topic().enabled() || !storedAs.equals(id.topicId());
        if (!running
                && nowMs >= dueMs
                && now.pointer().version() > 0
                && knowsLog
                && janitor.isReady()
                && !awaitsFollowers(now)) {
            sweep(now);
        }
    }

    /** After switching off, the store keeps its copy until every replica has the leader's log. */
    private boolean awaitsFollowers(Situation now) {
        return !now.topic().enabled()
                && partition()
                        .filter(partition -> !partition.emptied().isEmpty())
                        .isPresent();
    }

    private static long delayMs(Situation now) {
        return Math.min(Janitor.SWEEP_EVERY_MS, now.topic().config().fileDeleteDelayMs());
    }

    private void sweep(Situation now) {
        running = true;
        janitor.sweeping(1);
        dueMs = shared.host().uptimeMs() + Janitor.SWEEP_EVERY_MS;
        // Until this cluster has a manifest of its own, a restore would need the other cluster's.
        boolean restoring = now.pointer()
                .manifest()
                .filter(name -> !name.key().startsWith(folder + "/"))
                .isPresent();
        List<String> adopted = restoring ? List.of() : adopted(now);
        ProgressListener progress = () -> {
            if (ended.getAsBoolean()) {
                throw new ProgressListener.Voided();
            }
        };
        Jobs.Job<Sweep.Result> job = () -> {
            progress.step();
            return shared.binding()
                    .change(
                            Priority.DELETION,
                            indexes -> new Sweep(indexes, folder, this::pointer, this::leader)
                                    .run(adopted, now.localStart(), progress));
        };
        shared.jobs().run(Lane.DELETE, job, result -> swept(now, result, restoring), this::failed);
    }

    private void swept(Situation before, Sweep.Result result, boolean restoring) {
        running = false;
        janitor.sweeping(-1);
        janitor.swept(result.bytes());
        objection = result.objection();
        hole = result.hole();
        hole.ifPresent(any -> planIn(RECHECK_HOLE_MS));
        if (objection.isPresent()) {
            planIn(RECHECK_MS);
        } else if (restoring || !result.complete()) {
            planIn(restoring ? delayMs(before) : 0);
        }
    }

    /** From any thread. */
    StoreHistory.Leader leader() {
        return partition()
                .map(now -> new StoreHistory.Leader(
                        now.leaderEpoch(),
                        now.uncleanEpoch(),
                        now.leader() == shared.host().nodeId()
                                ? OptionalInt.of(shared.tools().writer())
                                : OptionalInt.empty()))
                .orElse(StoreHistory.Leader.UNKNOWN);
    }

    private Optional<PartitionImage> partition() {
        return shared.host().image().topics().topic(id.topicId()).flatMap(topic -> topic.partition(id.partition()));
    }

    /** Whether the store still fits the metadata. If not, sweeps take over, and tell why. From any thread. */
    private boolean mayDelete(Indexes indexes, List<String> adopted) throws IOException {
        Sweep sweep = new Sweep(indexes, folder, this::pointer, this::leader);
        boolean fits = sweep.history().objection(pointer(), 0).isEmpty() && sweep.owns(adopted);
        if (!fits) {
            shared.host().after(0, () -> planIn(0));
        }
        return fits;
    }

    /** From any thread. */
    TierPointer pointer() {
        return shared.host().image().tiers().topic(storedAs).pointer(id.partition());
    }

    private void failed(Throwable failure) {
        running = false;
        janitor.sweeping(-1);
        planIn(0);
        if (!(failure instanceof ProgressListener.Voided)) {
            janitor.failed(failure);
        }
    }

    private void planIn(long delayMs) {
        dueMs = Math.min(dueMs, shared.host().uptimeMs() + delayMs);
    }

    private List<String> adopted(Situation now) {
        return now.topic().adopted().stream()
                .map(topic -> topic + "/" + id.partition())
                .toList();
    }

    /** A round is committed. Other clusters' objects stay, unless their folders are adopted. */
    void committed(Situation before, Round.Result result, List<String> abandoned) {
        List<String> adopted = adopted(before);
        List<String> keys = Stream.concat(result.dropped().stream(), abandoned.stream())
                .filter(key -> Keys.partitionOf(key).equals(folder) || adopted.contains(Keys.partitionOf(key)))
                .toList();
        boolean allOwn = keys.stream().allMatch(key -> Keys.partitionOf(key).equals(folder));
        Janitor.Guard guard = indexes -> mayDelete(indexes, allOwn ? List.of() : adopted);
        if (!janitor.delete(keys, guard, result.droppedEntries(), result.droppedBytes(), delayMs(before))
                || result.droppedMore()) {
            planIn(delayMs(before));
        }
    }
}
