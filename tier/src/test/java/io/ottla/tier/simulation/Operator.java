package io.ottla.tier.simulation;

import io.ottla.actors.config.TierSettings;
import io.ottla.actors.controller.Controller;
import io.ottla.actors.controller.TierChange;
import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.tier.TierEvent;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.limits.level.Capability;
import io.ottla.storage.simulated.InMemoryDisk;
import io.ottla.tier.format.Keys;
import io.ottla.tier.restore.FoundPartition;
import io.ottla.tier.restore.Restorer;
import io.ottla.tier.state.Blockage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.apache.kafka.common.protocol.Errors;

/** Creates, switches, cuts and deletes the topic, puts an older journal back, adopts a store that is ahead, and restores. */
final class Operator {
    private static final String COPY_DISABLE = "remote.log.copy.disable";

    private final Cluster cluster;
    private final World world;
    private final Journal journal;
    /** The first image that the journal may be put back to. */
    private int backupsFrom;

    private long adoptAtMs;
    private long restoredFloor;
    private Optional<TierChange.Restore> restoring = Optional.empty();

    Operator(Cluster cluster) {
        this.cluster = cluster;
        this.world = cluster.world;
        this.journal = cluster.journal;
    }

    /** Brings back what faults have taken. The controller may refuse, so it is tried again. */
    void tend() {
        if (restoring.isPresent()) {
            restore(restoring.get());
        } else if (journal.topic().isEmpty()) {
            create(world.chance(0.8));
        } else if (!journal.tiered().enabled() && world.chance(0.15)) {
            switchTo(true);
        } else if (world.chance(0.1)
                && journal.image()
                        .config(ConfigResource.topic(Journal.TOPIC))
                        .getOrDefault(COPY_DISABLE, "")
                        .equals("true")) {
            set(COPY_DISABLE, false);
        }
        boolean reported = cluster.leader().filter(leader -> leader.tier.equals(journal.pointer())).stream()
                .flatMap(leader -> leader.process.worker.status().partitions().stream())
                .anyMatch(status -> status.blockage()
                        .filter(one -> one.reason() == Blockage.Reason.AHEAD)
                        .isPresent());
        if (reported) {
            world.seen.add(World.Event.AHEAD_REPORTED);
        }
        if (journal.tiered().enabled() && world.nowMs() >= adoptAtMs && (reported || journal.storeIsAhead)) {
            adopt();
        }
    }

    private void create(boolean tiered) {
        Map<String, String> settings = new TreeMap<>(cluster.shape.topicSettings());
        settings.put(TierSettings.ENABLE, Boolean.toString(tiered));
        Controller.NewTopic topic =
                new Controller.NewTopic(Journal.TOPIC, -1, -1, Map.of(0, List.of(1, 2, 3)), settings);
        journal.<Controller.TopicsChanged>decide(
                replyTo -> new Controller.CreateTopics(List.of(topic), false, replyTo));
        backupsFrom = journal.images.size();
    }

    void switchTo(boolean tiered) {
        TierPointer before = journal.pointer();
        set(TierSettings.ENABLE, tiered);
        journal.oracle().pointerFell(before, journal.pointer());
        backupsFrom = journal.images.size();
        world.note(World.Event.SWITCH, journal.tiered().enabled());
    }

    void pauseCopying() {
        set(COPY_DISABLE, true);
    }

    private void set(String name, boolean value) {
        Controller.ConfigChange change = new Controller.ConfigChange(
                ConfigResource.topic(Journal.TOPIC), Map.of(name, Optional.of(Boolean.toString(value))));
        journal.<Controller.ConfigsAltered>decide(
                replyTo -> new Controller.AlterConfigs(List.of(change), false, replyTo));
    }

    void deleteTopic() {
        world.note(World.Event.TOPIC_DELETION);
        journal.<Controller.TopicsChanged>decide(
                replyTo -> new Controller.DeleteTopics(List.of(journal.topicId()), replyTo));
    }

    /** What an accepted cut of a mirror does to the pointer. The next leader cuts its log. */
    void cut() {
        TierPointer before = journal.pointer();
        Oracle oracle = journal.oracle();
        List<Batch> tiered = List.copyOf(oracle.between(before.start(), before.end()));
        if (tiered.isEmpty() || oracle.cut.isPresent()) {
            return;
        }
        long offset = world.oneOf(tiered).base();
        journal.append(
                new MetadataEvent.TiersChanged(
                        List.of(new TierEvent.PointerMoved(journal.topicId(), 0, before.cutAt(offset)))),
                new MetadataEvent.LeaderEpochRaised(
                        journal.topicId(), List.of(0), journal.partition().leaderEpoch() + 1));
        if (journal.pointer().cut().isEmpty()) {
            oracle.pointerFell(before, journal.pointer());
        }
        oracle.cut = OptionalLong.of(offset);
        // Followers that have yet to cut their logs are not elected as if they had.
        PartitionImage partition = journal.partition();
        journal.change(partition.leader(), false, partition.hasLeader() ? List.of(partition.leader()) : List.of());
        oracle.mayLose = true;
        backupsFrom = Integer.MAX_VALUE;
        world.note(World.Event.CUT, offset);
    }

    /** Stops all nodes, and goes on from a backup of the journal. */
    void putJournalBack() {
        int count = journal.images.size();
        if (backupsFrom >= count) {
            return;
        }
        MetadataImage backup = journal.images.get(Math.max(backupsFrom, count - 1 - world.random.nextInt(12)));
        cluster.nodes.forEach(node -> node.crash(cluster, Node.Loss.PROCESS));
        cluster.store.settle();
        TierPointer before = journal.pointer();
        int epochs = journal.partition().leaderEpoch() + 100_000;
        journal.images.add(backup);
        journal.append(new MetadataEvent.LeaderEpochsSkipped(epochs));
        journal.change(PartitionImage.NO_LEADER, true, List.of());
        TierPointer after = journal.pointer();
        long newest = cluster.store.newestVersion(journal.topicId());
        journal.oracle().pointerFell(before, after);
        journal.storeIsNewer = newest > after.version();
        journal.storeIsAhead = newest > after.version() + 1
                || after.manifest()
                        .filter(name -> !cluster.store.bucket.objects.containsKey(name.key()))
                        .isPresent();
        if (!journal.storeIsAhead && !new ManifestInvariants(world, cluster.store, journal).reload()) {
            // A sweep has missed the manifest in a late listing, and deleted its entries. The next sweep reports
            // that, and an operator acts.
            adopt();
        }
        cluster.nodes.forEach(node -> node.start(cluster));
        backupsFrom = Integer.MAX_VALUE;
        adoptAtMs = world.nowMs() + 4_000;
        world.note(World.Event.OLDER_JOURNAL, after, newest);
    }

    /** Destroys all nodes and the journal, and begins a new cluster on the same bucket. */
    void replaceCluster() {
        Restores restores = new Restores(cluster);
        if (restores.isRestorable()) {
            cluster.nodes.forEach(node -> node.crash(cluster, Node.Loss.DISK));
            cluster.nodes.forEach(node -> node.disk = new InMemoryDisk());
            cluster.store.settle();
            restoredFloor = journal.oracle().floor;
            restoring = Optional.of(restores.change(world.chance(0.7)));
            cluster.store.keys = new Keys("cluster-" + world.nowMs());
            journal.takenOver = restoring.get().adopted();
            journal.images.add(MetadataReplay.replay(
                    MetadataImage.EMPTY, new MetadataEvent.ClusterLevelRaised(Capability.OLDEST_LEVEL)));
            cluster.nodes.forEach(node -> node.start(cluster));
            world.note(World.Event.NEW_CLUSTER, journal.takenOver);
        }
    }

    private void restore(TierChange.Restore change) {
        if (cluster.processes().size() == cluster.nodes.size()
                && cluster.commits.alter(1, journal.brokerEpoch(1), change).error() == Errors.NONE) {
            restoring = Optional.empty();
            journal.oracle().floor = restoredFloor;
            backupsFrom = journal.images.size();
        }
    }

    private void adopt() {
        try {
            FoundPartition found =
                    new Restorer(cluster.store.bucket).partition(cluster.store.folder(journal.topicId()), 0);
            cluster.commits.alter(
                    1,
                    journal.brokerEpoch(1),
                    new TierChange.Adopt(
                            journal.topicId(), 0, journal.pointer().version(), found.pointer(), found.highestEpoch()));
            backupsFrom = Integer.MAX_VALUE;
            adoptAtMs = world.nowMs() + 2_000;
            world.note(World.Event.ADOPTION);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
