package io.ottla.tier.work;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.metadata.tier.TieredTopic;
import io.ottla.actors.metadata.tier.TiersImage;
import io.ottla.actors.partition.Partition;
import io.ottla.actors.partition.PartitionView;
import io.ottla.storage.LogView;
import io.ottla.storage.TieredView;
import io.ottla.storage.disk.StorageException;
import io.ottla.tier.copy.Round;
import io.ottla.tier.state.Blockage;
import io.ottla.tier.state.DiskRelief;
import io.ottla.tier.state.LocalLog;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's work on tiered storage: it trims every tiered replica, and copies, expires and sweeps the partitions that the node leads.
 * One tick serves all partitions (safety rule R8). Used by one thread, except where a method says otherwise.
 */
public final class TierWorker {
    private static final Logger LOG = LoggerFactory.getLogger(TierWorker.class);

    /** A leader begins with a topic that has just become tiered within this time. */
    private static final long FLUSH_AFTER_SWITCH_MS = 2_000;

    private static final long SLOW_TICK_MS = 1_000;

    /** While logs grow, so that a small disk is trimmed before it fills. */
    private static final long QUICK_TICK_MS = 200;

    /** So many follow the last growth, because a log on a full disk cannot grow. */
    private static final int QUICK_TICKS = 15;

    /** A replica shows a new pointer a moment after the node's metadata does. */
    private static final long SETTLE_MS = 20;

    /** Of the replicas whose logs have not changed, a tick looks at about so many. */
    private static final int IDLE_LOOKS = 1_000;

    private final WorkerHost host;
    private final Shared shared;
    private final Janitor janitor;
    private final Backups backups;
    private final Map<TopicIdPartition, Watched> replicas = new ConcurrentHashMap<>();
    private final Map<Uuid, Situation.Topic> topics = new HashMap<>();
    private final Map<TopicIdPartition, Wish> wishes = new HashMap<>();
    private final CompletableFuture<@Nullable Void> firstListings = new CompletableFuture<>();
    private final Set<TopicIdPartition> unreadable = new HashSet<>();
    private Set<Path> fullDisks = Set.of();
    private volatile Optional<Blockage> backlog = Optional.empty();
    private MetadataImage placement = MetadataImage.EMPTY;
    private Map<Uuid, TieredTopic> placedTopics = Map.of();
    private @Nullable BrokerSettings settings;
    private long ticks;
    private int quickTicks;

    /** A replica of a topic that is or was tiered. */
    private static final class Watched {
        @Nullable
        LogView seen;

        volatile @Nullable LedPartition led;

        /** An operator waits for the store to have the offsets below this one. */
        long flushTo;
    }

    private record Wish(int leaderEpoch, long start) {}

    /** A worker that does nothing until it is ticked. */
    public TierWorker(WorkerHost host, StoreBinding binding, Round.Tools tools) {
        this.host = host;
        Commits commits = new Commits(host);
        this.shared =
                new Shared(host, binding, new StoreKeeper(host, binding, commits, tools.random()), commits, tools);
        this.janitor = new Janitor(shared);
        this.backups = new Backups(
                shared, janitor, topic -> host.after(FLUSH_AFTER_SWITCH_MS, () -> flush(Optional.of(topic))));
    }

    /** Does what is due. Returns the milliseconds until the next tick. */
    public long tick() {
        shared.keeper().tend();
        janitor.tend();
        place(host.image());
        relieveDisks();
        backups.tend();
        ticks++;
        int turns = 1 + replicas.size() / IDLE_LOOKS;
        boolean growing = false;
        for (Map.Entry<TopicIdPartition, Watched> one : replicas.entrySet()) {
            boolean changed = hasChanged(one.getKey(), one.getValue());
            growing |= changed;
            if (changed || Math.floorMod(one.getKey().hashCode(), turns) == ticks % turns) {
                look(one.getKey());
            }
        }
        quickTicks = growing ? QUICK_TICKS : Math.max(0, quickTicks - 1);
        if (!firstListings.isDone() && !shared.keeper().isStarting() && !awaitsListing()) {
            firstListings.complete(null);
        }
        boolean quick = shared.keeper().isStarting() || (quickTicks > 0 && turns == 1);
        return Math.min(
                quick ? QUICK_TICK_MS : SLOW_TICK_MS, host.settings().getLong("remote.log.manager.task.interval.ms"));
    }

    private boolean awaitsListing() {
        TiersImage tiers = host.image().tiers();
        return shared.keeper().isUsable()
                && replicas.entrySet().stream().anyMatch(one -> {
                    LedPartition led = one.getValue().led;
                    return led != null
                            && led.isUnlisted()
                            && tiers.topic(one.getKey().topicId()).enabled();
                });
    }

    @SuppressWarnings("ReferenceEquality") // every change of a log publishes another view
    private boolean hasChanged(TopicIdPartition id, Watched watched) {
        LogView view = host.replica(id).map(replica -> replica.view().log()).orElse(null);
        boolean changed = view != watched.seen;
        watched.seen = view;
        return changed;
    }

    /** A leader wants this log start. The metadata may not show its leadership yet. */
    public void advance(TopicIdPartition id, int leaderEpoch, long start) {
        wishes.merge(
                id,
                new Wish(leaderEpoch, start),
                (old, added) -> old.leaderEpoch() == leaderEpoch && old.start() > start ? old : added);
        look(id);
    }

    /** Seals and copies what the logs that this node leads have now, whatever their lags are; of one topic, if one is named. */
    public void flush(Optional<String> topic) {
        backups.flush(topic);
        for (TopicIdPartition id : List.copyOf(replicas.keySet())) {
            Watched watched = replicas.get(id);
            if (watched != null
                    && watched.led != null
                    && topic.map(id.topic()::equals).orElse(true)) {
                host.replica(id)
                        .ifPresent(replica ->
                                watched.flushTo = replica.view().log().logEndOffset());
                look(id);
            }
        }
    }

    /** Finds the node's replicas anew if topics, brokers or settings have changed. */
    @SuppressWarnings("ReferenceEquality") // settings are replaced when they change
    private void place(MetadataImage image) {
        Map<Uuid, TieredTopic> before = placedTopics;
        placedTopics = image.tiers().topics();
        if (image.hasPlacementOf(placement)
                && host.settings() == settings
                && (before == placedTopics || before.keySet().equals(placedTopics.keySet()))) {
            return;
        }
        placement = image;
        settings = host.settings();
        topics.clear();
        Set<TopicIdPartition> assigned = new HashSet<>();
        for (Uuid topicId : placedTopics.keySet()) {
            image.topics()
                    .topic(topicId)
                    .ifPresent(topic -> topic.partitions().stream()
                            .filter(partition -> partition.replicas().contains(host.nodeId()))
                            .forEach(partition ->
                                    assigned.add(new TopicIdPartition(topicId, partition.partition(), topic.name()))));
        }
        replicas.forEach((id, watched) -> {
            if (!assigned.contains(id)) {
                resign(watched);
            }
        });
        replicas.keySet().retainAll(assigned);
        unreadable.retainAll(assigned);
        wishes.keySet().removeIf(id -> host.replica(id).isEmpty());
        assigned.forEach(id -> replicas.computeIfAbsent(id, _ -> new Watched()));
    }

    private static void resign(Watched watched) {
        Optional.ofNullable(watched.led).ifPresent(LedPartition::end);
        watched.led = null;
        watched.flushTo = 0;
    }

    private void look(TopicIdPartition id) {
        MetadataImage image = host.image();
        place(image);
        Watched watched = replicas.get(id);
        if (watched == null) {
            return;
        }
        Optional<WorkerHost.Replica> replica = host.replica(id);
        Optional<LocalLog> local =
                replica.flatMap(one -> localLog(id, one.view().log()));
        local.ifPresent(log -> {
            long below = log.trimBelow(host.wallMs());
            long rollAt = log.rollAt(host.settings().getLong("log.retention.check.interval.ms"), host.wallMs());
            if (log.config().copies()
                    && log.active().bytes() > 0
                    && log.active().baseOffset() < watched.flushTo) {
                rollAt = log.active().baseOffset();
            }
            if (below > 0 || rollAt != LocalLog.NO_ROLL) {
                host.trim(id, new Partition.Trim(below, rollAt));
            }
        });
        TopicImage topic = image.topics().topic(id.topicId()).orElseThrow();
        PartitionImage partition = topic.partitions().get(id.partition());
        TierPointer pointer = image.tiers().topic(id.topicId()).pointer(id.partition());
        lead(id, watched, partition, pointer).ifPresent(led -> {
            if (!image.tiers().serves(host.nodeId())
                    && replica.filter(one -> awaitsRebuild(one.view())).isPresent()) {
                led.giveWay();
            }
            Optional<Situation.Log> log = replica.filter(one -> leadsWith(one.view(), partition, pointer))
                    .flatMap(one ->
                            local.map(segments -> new Situation.Log(one.view().log(), segments, one.keptFrom())));
            List<String> adopted = image.tiers().topic(topic.id()).adopted();
            led.look(new Situation(
                    topics.compute(
                            topic.id(),
                            (same, known) -> known != null && known.adopted().equals(adopted)
                                    ? known
                                    : Situation.Topic.of(image, topic, host.settings())),
                    pointer,
                    log,
                    watched.flushTo > pointer.next()
                            || replica.filter(one -> fullDisks.contains(one.directory()))
                                    .isPresent()));
        });
    }

    /** The work of the present leadership, if the metadata gives this node one. */
    private Optional<LedPartition> lead(
            TopicIdPartition id, Watched watched, PartitionImage partition, TierPointer pointer) {
        int epoch = partition.leaderEpoch();
        LedPartition led = watched.led;
        if (led != null && (partition.leader() != host.nodeId() || !led.isOf(epoch, pointer))) {
            resign(watched);
            led = null;
        }
        if (led == null && partition.leader() == host.nodeId()) {
            led = new LedPartition(
                    shared, janitor, id, epoch, pointer.history(), () -> host.after(SETTLE_MS, () -> look(id)));
            watched.led = led;
        }
        Wish wish = wishes.get(id);
        if (wish != null && wish.leaderEpoch() <= epoch) {
            wishes.remove(id);
            if (led != null && wish.leaderEpoch() == epoch) {
                led.wantStart(wish.start());
            }
        }
        return Optional.ofNullable(led);
    }

    private static boolean awaitsRebuild(PartitionView view) {
        return !view.leads() && !view.log().tiered().map(TieredView::agrees).orElse(true);
    }

    private static boolean leadsWith(PartitionView view, PartitionImage partition, TierPointer pointer) {
        return view.leads()
                && view.leaderEpoch() == partition.leaderEpoch()
                && view.log()
                        .tiered()
                        .map(TieredView::range)
                        .filter(range -> range.start() == pointer.start() && range.end() == pointer.end())
                        .isPresent();
    }

    private Optional<LocalLog> localLog(TopicIdPartition id, LogView view) {
        try {
            Optional<LocalLog> local = view.tiered()
                    .flatMap(tiered -> tiered.segments()
                            .map(segments -> new LocalLog(
                                    segments,
                                    tiered.config().tier(),
                                    tiered.range().hasRecords() && tiered.agrees()
                                            ? tiered.range().end()
                                            : 0,
                                    view.lastStableOffset())));
            unreadable.remove(id);
            return local;
        } catch (StorageException failure) {
            if (unreadable.add(id)) {
                LOG.warn(
                        "{}: cannot read the times of the segments; nothing is copied or trimmed meanwhile",
                        id,
                        failure);
            }
            host.suspect(id, view.tiered().map(TieredView::firstUnreadable).orElse(view.localStartOffset()));
            return Optional.empty();
        }
    }

    private void relieveDisks() {
        Map<Path, Map<TopicIdPartition, LogView>> byDirectory = new LinkedHashMap<>();
        for (TopicIdPartition id : replicas.keySet()) {
            host.replica(id)
                    .ifPresent(replica -> byDirectory
                            .computeIfAbsent(replica.directory(), _ -> new LinkedHashMap<>())
                            .put(id, replica.view().log()));
        }
        int percent = host.settings().getInt("ottla.tier.disk.percent");
        Set<Path> full = new HashSet<>();
        List<Path> behind = new ArrayList<>();
        byDirectory.forEach((directory, views) -> host.disk(directory)
                .filter(disk ->
                        disk.surplus(percent) > 0 || disk.activeSurplus(activeBytes(views.values()), percent) > 0)
                .ifPresent(disk -> {
                    if (disk.surplus(percent) > 0) {
                        full.add(directory);
                    }
                    Map<TopicIdPartition, LocalLog> logs = new LinkedHashMap<>();
                    views.forEach((id, view) -> localLog(id, view).ifPresent(log -> logs.put(id, log)));
                    if (DiskRelief.awaitsStore(logs.values(), disk, percent)) {
                        behind.add(directory);
                    }
                    DiskRelief.orders(logs, disk, percent)
                            .forEach((id, order) ->
                                    host.trim(id, new Partition.Trim(order.trimBelow(), order.rollAt())));
                }));
        fullDisks = full;
        long sinceMs = backlog.map(Blockage::sinceMs).orElse(host.uptimeMs());
        backlog = behind.stream().sorted().findFirst().map(directory -> WorkStatus.backlogOf(directory, sinceMs));
    }

    private static long activeBytes(Collection<LogView> views) {
        return views.stream()
                .flatMap(view -> view.tiered().stream())
                .mapToLong(TieredView::activeBytes)
                .sum();
    }

    /** Completes when the cluster knows whether this node has found the store, and its leaders have listed their folders; from any thread. */
    public CompletionStage<@Nullable Void> firstCheck() {
        return shared.keeper()
                .firstCheck()
                .thenCompose(checked ->
                        host.image().tiers().isInUse() ? firstListings : CompletableFuture.completedFuture(null));
    }

    /** How the work stands; from any thread. */
    public WorkStatus status() {
        TiersImage tiers = host.image().tiers();
        List<PartitionStatus> led = new ArrayList<>();
        replicas.forEach((id, watched) -> {
            LedPartition one = watched.led;
            if (one != null && tiers.topic(id.topicId()).enabled()) {
                led.add(one.status());
            }
        });
        Janitor.Lag lag = janitor.lag();
        return new WorkStatus(
                shared.keeper().trouble(),
                janitor.trouble(),
                backlog.filter(one -> one.isWorrying(host.uptimeMs())),
                led,
                lag.entries(),
                lag.bytes(),
                janitor.sweptBytes().sum(),
                backups.status());
    }
}
