package io.ottla.actors.node;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.ActorContext;
import io.ottla.actors.config.TopicSettings;
import io.ottla.actors.controller.BrokerLink.ReplicaDirectory;
import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.Links;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataUpdate;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.node.forced.UnforcedTopics;
import io.ottla.actors.partition.Partition;
import io.ottla.actors.partition.PartitionActor;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.state.ReplicationRules;
import io.ottla.actors.time.Uptime;
import io.ottla.storage.directory.LogDirectory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** The replicas on this node, kept as the metadata says. Part of {@link NodeActor}, on its thread. */
final class LocalReplicas {
    /** How many missing logs a warning names. */
    private static final int NAMED_LOGS = 10;

    private final ActorContext<NodeActor.Command> context;
    private final int nodeId;
    private final BrokerParts parts;
    private final Map<Uuid, Map<Integer, Replica>> byTopic = new HashMap<>();
    private final Set<PartitionHandle> opening = new HashSet<>();
    private final OpeningProgress progress = new OpeningProgress();
    private final Map<TopicPartition, Leaving> deleting = new HashMap<>();

    private final ReplicaMoves moves;
    private final MissingLogs missing;
    private final UnforcedTopics unforced = new UnforcedTopics(this::withLogs);

    /** Whether the node has applied metadata in which this process is registered. A replica that is assigned after that is new. */
    private boolean began;

    private boolean hasUntoldLoss;
    private Map<Integer, BrokerImage> brokers = Map.of();

    /** New logs are created after the image is published, so that the disk threads do not delay the client's answer. */
    private CompletableFuture<Boolean> imagePublished = CompletableFuture.completedFuture(true);

    /** How many replicas this node has had. */
    private long spawned;

    /** A replica whose deletion waits for these log directories. */
    private record Leaving(CompletableFuture<Boolean> deleted, Set<Path> directories) {}

    /** A replica, and what it was last told of its role. */
    private static final class Replica {
        final PartitionHandle handle;
        final boolean withoutLog;
        int toldPartitionEpoch = -1;
        boolean mirrored;
        TierPointer tier = TierPointer.NONE;
        Optional<TierPointer> load = Optional.empty();

        Replica(PartitionHandle handle, boolean withoutLog) {
            this.handle = handle;
            this.withoutLog = withoutLog;
        }
    }

    LocalReplicas(ActorContext<NodeActor.Command> context, int nodeId, BrokerParts parts) {
        this.context = context;
        this.nodeId = nodeId;
        this.parts = parts;
        this.moves = new ReplicaMoves(parts);
        this.missing = new MissingLogs(nodeId);
    }

    /** Begins to move replicas to other log directories; completes with what became of each. */
    CompletionStage<Map<TopicPartition, Errors>> move(Map<TopicPartition, String> wanted, MetadataImage image) {
        return moves.begin(wanted, image);
    }

    /** Moves replicas to the directories that the balancer has chosen. Its next report shows what became of them. */
    void place(List<ReplicaDirectory> wanted, MetadataImage image) {
        moves.balance(wanted, image);
    }

    /** Whether the last move of this replica between directories was the balancer's. */
    boolean isMovedByBalancer(PartitionHandle replica) {
        return moves.isOfBalancer(replica);
    }

    /** Completes when the files of the replicas that have left are handed to the threads of their disks. */
    CompletionStage<@Nullable Void> deletionsQueued() {
        return CompletableFuture.allOf(
                deleting.values().stream().map(Leaving::deleted).toArray(CompletableFuture[]::new));
    }

    /** The disk of this directory failed: every replica in it is offline, and none moves there. */
    void directoryFailed(LogDirectory directory, Throwable cause) {
        if (parts.disks().failed(directory)) {
            context.getLog().error("the log directory {} has failed and is offline", directory.path(), cause);
            parts.disks().find(directory.path()).ifPresent(disk -> disk.work().diskFailed(cause));
            all().forEach(handle -> handle.tell(new Partition.FailDisk(directory, cause)));
        }
    }

    /**
     * Starts, stops and configures replicas to match the metadata. No replica is touched until this process is registered in the metadata.
     * Earlier metadata may be older than what the node's previous process did. The logs of topics that it lacks would then pass for those
     * of deleted topics, and existing replicas for new ones.
     *
     * @param image the metadata now
     * @param update the update that produced the image
     * @param knowsThisProcess whether this process is registered in it
     */
    void update(MetadataImage image, MetadataUpdate update, boolean knowsThisProcess) {
        deleting.values().removeIf(leaving -> leaving.deleted().isDone());
        if (began && update instanceof MetadataUpdate.EventsCommitted committed) {
            apply(image, committed.events());
        } else if (began) {
            applyAll(image);
            image.topics().all().forEach(topic -> configure(image, topic));
        } else if (knowsThisProcess) {
            parts.disks()
                    .setUnclaimedAside(image, nodeId, parts.clock().forStamps().millis());
            findMissingLogs(image);
            applyAll(image);
            byTopic.keySet().forEach(unforced::found);
            began = true;
        }
    }

    private void findMissingLogs(MetadataImage image) {
        Disks disks = parts.disks();
        List<TopicPartition> lost = new ArrayList<>();
        for (TopicImage topic : image.topics().all()) {
            for (PartitionImage partition : topic.partitions()) {
                TopicIdPartition id = new TopicIdPartition(topic.id(), partition.partition(), topic.name());
                if (partition.replicas().contains(nodeId) && !disks.knows(id)) {
                    missing.add(id, partition, disks.hasHad(id), disks.anyAbsent());
                    if (missing.withholds(id, partition) || disks.hasHad(id)) {
                        lost.add(id.topicPartition());
                    }
                }
            }
        }
        disks.hold(image.node(nodeId).orElseThrow().epoch(), missing.all());
        if (!lost.isEmpty()) {
            disks.logsAreLost();
            context.getLog()
                    .warn(
                            "the logs of {} replicas are missing, such as {}. Those that another node leads are copied from it, unless a log"
                                    + " directory is absent. The others stay offline: put their folders back and restart if you can;"
                                    + " a partition that then has no leader needs an unclean election",
                            lost.size(),
                            lost.subList(0, Math.min(lost.size(), NAMED_LOGS)));
        }
    }

    /** Reconciles all replicas with this image. Logs that the image does not assign to this node are kept for a while. */
    private void applyAll(MetadataImage image) {
        List.copyOf(byTopic.keySet()).forEach(id -> {
            if (image.topics().topic(id).isEmpty()) {
                remove(id, true);
            }
        });
        image.topics().all().forEach(topic -> apply(image, topic, true));
    }

    /** Reconciles only the replicas that these events affect. */
    private void apply(MetadataImage image, List<MetadataEvent> events) {
        imagePublished = new CompletableFuture<>();
        Changes changes = Changes.of(
                events,
                (topic, partition) -> byTopic.getOrDefault(topic, Map.of()).containsKey(partition));
        changes.deleted().forEach(id -> remove(id, false));
        if (events.stream().anyMatch(MetadataEvent.LeaderEpochsSkipped.class::isInstance)) {
            changes.touched().addAll(byTopic.keySet());
        }
        changes.touched().forEach(id -> image.topics().topic(id).ifPresent(topic -> apply(image, topic, false)));
        if (changes.configuresAll()) {
            image.topics().all().forEach(topic -> configure(image, topic));
        } else {
            changes.configured()
                    .forEach(name -> image.topics().topic(name).ifPresent(topic -> configure(image, topic)));
        }
    }

    /** Must follow every {@link #update}. Creates the new logs, and lets followers on unfenced brokers join the ISR. */
    void published(MetadataImage image) {
        imagePublished.complete(true);
        if (!image.brokers().equals(brokers)) {
            brokers = image.brokers();
            checkFollowers();
        }
    }

    /** The topics whose replicas a power failure may shorten. */
    UnforcedTopics unforced() {
        return unforced;
    }

    /** The disk has the last list of {@link #unforced}, so the topics that have waited for it stop being durable. */
    void unforcedWritten(MetadataImage image) {
        unforced.written().forEach(id -> image.topics().topic(id).ifPresent(topic -> configure(image, topic)));
    }

    private List<PartitionHandle> withLogs(Uuid topicId) {
        return byTopic.getOrDefault(topicId, Map.of()).values().stream()
                .filter(replica -> !replica.withoutLog)
                .map(replica -> replica.handle)
                .toList();
    }

    /** Makes every leader check its ISR. */
    void checkFollowers() {
        for (PartitionHandle handle : all()) {
            if (handle.leadingView() != null) {
                handle.tell(new Partition.CheckFollowers());
            }
        }
    }

    /** Makes every replica stop leading, because this node is fenced (safety rule M7). Later metadata names the new leaders. */
    void stopLeading() {
        for (PartitionHandle handle : all()) {
            handle.tell(new Partition.StopLeading(Integer.MAX_VALUE));
        }
    }

    /** Records a replica's new directory. Ignored if the replica has left the node, because another one may have replaced it. */
    void moved(PartitionHandle handle, LogDirectory directory) {
        if (parts.partitions().find(handle.id().topicPartition()) == handle) {
            parts.disks()
                    .moved(handle.id(), directory)
                    .map(DispatcherSelector::fromConfig)
                    .ifPresent(dispatcher -> PartitionActor.moveTo(
                            handle, context.getSystem().dispatchers().lookup(dispatcher)));
        }
    }

    /** The log of this replica is open. */
    void opened(PartitionHandle handle, MetadataImage image) {
        TopicIdPartition id = handle.id();
        if (parts.partitions().find(id.topicPartition()) == handle) {
            // If it were elected with a shortened log, the replica would truncate the others. A sole replica goes on
            // with what is left.
            boolean untold = parts.disks().takeShortened(id)
                    && image.topics()
                            .topic(id.topicId())
                            .flatMap(topic -> topic.partition(id.partition()))
                            .filter(partition -> partition.replicas().size() > 1 && missing.isCountedOn(partition))
                            .isPresent();
            parts.disks().held().put(id, untold ? HeldLogs.State.SHORTENED : HeldLogs.State.WHOLE);
            hasUntoldLoss |= untold;
        }
        openingEnded(handle);
    }

    /** Whether a log lacks fsynced records while the controller still relies on it. Only a new registration can report that. */
    boolean hasUntoldLoss() {
        return hasUntoldLoss;
    }

    /** The log of this replica is open, or has failed. */
    void openingEnded(PartitionHandle handle) {
        handle.setOpeningNeeds(Set.of());
        if (opening.remove(handle)) {
            progress.opened(opening.size(), Uptime.ms())
                    .ifPresent(line -> context.getLog().info(line));
        }
    }

    /** A replica's actor has stopped. Unless the replica was deleted, this fails the node's actor, so that the node restarts. */
    void stopped(NodeActor.ReplicaStopped stopped) {
        if (parts.partitions().find(stopped.partition().id().topicPartition()) == stopped.partition()) {
            throw stopped.unexpected();
        }
    }

    /** Whether no log is being opened. */
    boolean allOpen() {
        return opening.isEmpty();
    }

    /** Whether every log that is still being opened is in a stalled directory. */
    boolean allOpenOrStalled() {
        return opening.stream().allMatch(handle -> parts.disks().isStalled(handle.directory()));
    }

    Collection<PartitionHandle> all() {
        List<PartitionHandle> result = new ArrayList<>();
        byTopic.values().forEach(ofTopic -> ofTopic.values().forEach(replica -> result.add(replica.handle)));
        return result;
    }

    /** Tells every replica to close; each reports with {@link NodeActor.ReplicaClosed}. Returns those told. */
    Collection<PartitionHandle> closeAll() {
        Collection<PartitionHandle> all = all();
        ActorRef<NodeActor.Command> self = context.getSelf();
        for (PartitionHandle handle : all) {
            handle.tell(new Partition.Close(done -> self.tell(new NodeActor.ReplicaClosed(handle))));
        }
        return all;
    }

    private void apply(MetadataImage image, TopicImage topic, boolean keepsFiles) {
        PartitionActor.Settings settings = null;
        boolean mirrored = topic.mirrorState().mirrored();
        for (PartitionImage partition : topic.partitions()) {
            if (partition.replicas().contains(nodeId)) {
                Map<Integer, Replica> ofTopic = byTopic.computeIfAbsent(topic.id(), _ -> new HashMap<>());
                Replica replica = ofTopic.get(partition.partition());
                if (replica != null && replica.withoutLog && !missing.withholds(replica.handle.id(), partition)) {
                    delete(replica, true);
                    replica = null;
                }
                TierPointer tier = image.tiers().topic(topic.id()).pointer(partition.partition());
                Optional<TierPointer> load = image.tiers().backup(topic.id()).load(partition.partition());
                if (replica == null) {
                    // Computed once for the topic, because the settings are the most expensive part of a new replica.
                    settings = settings == null ? settings(image, topic) : settings;
                    replica = spawn(topic, partition, with(settings, tier, load));
                    ofTopic.put(partition.partition(), replica);
                } else if (replica.mirrored != mirrored || !replica.tier.equals(tier) || !replica.load.equals(load)) {
                    // Send the settings before the role: a new leader must know the tier pointer that its predecessors
                    // have committed.
                    settings = settings == null ? settings(image, topic) : settings;
                    replica.handle.tell(new Partition.Configure(with(settings, tier, load)));
                }
                replica.tier = tier;
                replica.load = load;
                replica.mirrored = mirrored;
                tellRole(replica, topic, partition);
            } else {
                removeReplica(topic.id(), partition.partition(), keepsFiles);
            }
        }
    }

    private Replica spawn(TopicImage topic, PartitionImage partition, PartitionActor.Settings settings) {
        int number = partition.partition();
        TopicIdPartition id = new TopicIdPartition(topic.id(), new TopicPartition(topic.name(), number));
        PartitionHandle handle = new PartitionHandle(id);
        boolean absent = missing.withholds(id, partition);
        Disks.Place place = absent
                ? parts.disks().anyPlace()
                : parts.disks().place(id, parts.settings().get());
        Leaving before = deleting.getOrDefault(id.topicPartition(), new Leaving(imagePublished, Set.of()));
        NodePartitionEvents events = new NodePartitionEvents(context.getSelf(), parts.events());
        Behavior<Partition.Command> replica = absent
                ? PartitionActor.createOffline(
                        nodeId,
                        handle,
                        place.home(),
                        parts.replication(),
                        events,
                        parts.clock().forStamps())
                : PartitionActor.create(
                        nodeId,
                        handle,
                        place.home().directory(),
                        settings,
                        before.deleted(),
                        place.home().threads(),
                        parts.replication(),
                        events,
                        parts.clock().forStamps());
        // The counter keeps actor names unique: a removed replica's actor lives on for a while to refuse late commands.
        spawned++;
        ActorRef<Partition.Command> actor = context.spawn(
                replica,
                "partition-" + topic.id() + "-" + number + "-" + spawned,
                PartitionActor.on(place.dispatcher()));
        context.watchWith(actor, new NodeActor.ReplicaStopped(handle));
        handle.bind(actor);
        if (!absent) {
            if (opening.isEmpty()) {
                progress.began(Uptime.ms());
            }
            opening.add(handle);
            Set<Path> needed = new HashSet<>(before.directories());
            needed.add(place.home().directory().path());
            handle.setOpeningNeeds(needed);
            moves.resume(handle);
        }
        parts.partitions().add(handle);
        return new Replica(handle, absent);
    }

    private void tellRole(Replica replica, TopicImage topic, PartitionImage partition) {
        if (partition.partitionEpoch() == replica.toldPartitionEpoch) {
            return;
        }
        replica.toldPartitionEpoch = partition.partitionEpoch();
        replica.handle.tell(
                partition.leader() == nodeId
                        ? new Partition.Lead(partition, topic.mirror())
                        : new Partition.Follow(partition));
    }

    private void configure(MetadataImage image, TopicImage topic) {
        Map<Integer, Replica> ofTopic = byTopic.get(topic.id());
        if (ofTopic != null) {
            PartitionActor.Settings settings = settings(image, topic);
            ofTopic.values()
                    .forEach(replica ->
                            replica.handle.tell(new Partition.Configure(with(settings, replica.tier, replica.load))));
        }
    }

    private static PartitionActor.Settings with(
            PartitionActor.Settings ofTopic, TierPointer tier, Optional<TierPointer> load) {
        return new PartitionActor.Settings(ofTopic.log(), ofTopic.rules(), tier, load);
    }

    private PartitionActor.Settings settings(MetadataImage image, TopicImage topic) {
        Map<String, String> own = Links.replicaSettings(image, topic);
        return new PartitionActor.Settings(
                unforced.configure(
                        topic.id(),
                        TopicSettings.toLogConfig(own, parts.settings().get())),
                new ReplicationRules(
                        TopicSettings.minInSyncReplicas(own, parts.settings().get(), image),
                        parts.settings().get().getLong("replica.lag.time.max.ms")));
    }

    private void remove(Uuid topicId, boolean keepsFiles) {
        unforced.forget(topicId);
        Map<Integer, Replica> gone = byTopic.remove(topicId);
        if (gone != null) {
            gone.values().forEach(replica -> delete(replica, keepsFiles));
        }
    }

    /** A reassignment has taken the replica off this node. */
    private void removeReplica(Uuid topicId, int partition, boolean keepsFiles) {
        Map<Integer, Replica> ofTopic = byTopic.get(topicId);
        Replica gone = ofTopic == null ? null : ofTopic.remove(partition);
        if (gone != null) {
            delete(gone, keepsFiles);
        }
        if (ofTopic != null && ofTopic.isEmpty()) {
            remove(topicId, keepsFiles);
        }
    }

    private void delete(Replica replica, boolean keepsFiles) {
        moves.forget(replica.handle);
        parts.partitions().remove(replica.handle);
        opening.remove(replica.handle);
        missing.forget(replica.handle.id());
        parts.disks().removed(replica.handle.id());
        CompletableFuture<Boolean> deleted = new CompletableFuture<>();
        deleting.put(replica.handle.id().topicPartition(), new Leaving(deleted, replica.handle.neededDirectories()));
        replica.handle.tell(new Partition.Delete(keepsFiles, deleted::complete));
    }
}
