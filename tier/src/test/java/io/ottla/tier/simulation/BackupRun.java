package io.ottla.tier.simulation;

import static io.ottla.tier.simulation.Invariant.T11_ALL_PROGRESSES;
import static io.ottla.tier.simulation.Invariant.T14_RESTORES_ARE_WHOLE;
import static io.ottla.tier.simulation.Invariant.T4_ONLY_UNNAMED_OBJECTS_GO;

import io.ottla.actors.controller.AlterTiers;
import io.ottla.actors.controller.Controller;
import io.ottla.actors.controller.TierChange;
import io.ottla.actors.marker.MarkerBatch;
import io.ottla.actors.marker.TransactionEnd;
import io.ottla.actors.marker.TransactionalProducer;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.tier.Copy;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.metadata.tier.TierTotals;
import io.ottla.actors.metadata.tier.TiersImage;
import io.ottla.actors.metadata.tier.Tombstone;
import io.ottla.actors.metadata.tier.TopicBackup;
import io.ottla.actors.partition.AppendReply;
import io.ottla.limits.level.Capability;
import io.ottla.storage.LogView;
import io.ottla.storage.append.AppendOrigin;
import io.ottla.storage.producer.ProducerStateSummary;
import io.ottla.tier.format.Stamp;
import io.ottla.tier.restore.FoundPartition;
import io.ottla.tier.restore.FoundTopic;
import io.ottla.tier.restore.Restorer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;

/** One seed of a topic that is backed up: it is compacted, deleted and brought back under faults, and its copy must then be whole. */
final class BackupRun {
    private static final long STEP_MS = 100;
    private static final long FAULTS_MS = 35_000;
    private static final long PATIENCE_MS = 90_000;

    private final World world;
    private final Cluster cluster;
    private final Journal journal;
    private final BackupInvariants invariants;
    /** Elections that lose records also lose keys of a compacted log itself, so only other logs get them. */
    private final boolean mayLose;

    private final Map<Long, Integer> sequences = new HashMap<>();
    private long firstProducer;
    private Optional<Node> keptDown = Optional.empty();
    private Optional<Uuid> deleted = Optional.empty();
    private Optional<TierPointer> loading = Optional.empty();
    private Optional<Copy> copy = Optional.empty();
    private Optional<Uuid> lostCopy = Optional.empty();

    BackupRun(long seed) {
        world = new World(seed, Optional.empty());
        cluster = new Cluster(world, Shape.draw(world).withBackup(world));
        journal = cluster.journal;
        invariants = new BackupInvariants(cluster);
        mayLose = cluster.shape.topicSettings().get("cleanup.policy").equals("delete");
    }

    Set<World.Event> run() {
        world.trace("SHAPE", cluster.shape.topicSettings());
        journal.append(new MetadataEvent.ClusterLevelRaised(
                world.oneOf(List.of(Capability.OLDEST_LEVEL, Capability.NEWEST_LEVEL))));
        cluster.nodes.forEach(node -> node.start(cluster));
        Controller.NewTopic topic = new Controller.NewTopic(
                Journal.TOPIC, -1, -1, Map.of(0, List.of(1, 2, 3)), cluster.shape.topicSettings());
        journal.<Controller.TopicsChanged>decide(
                replyTo -> new Controller.CreateTopics(List.of(topic), false, replyTo));
        world.every(STEP_MS, this::step);
        world.faulty = true;
        world.run(FAULTS_MS);
        world.faulty = false;
        await("the backup", this::isWhole);
        if (mayLose) {
            replaceCopiedRecords();
        }
        cluster.store.stalledUntilMs = Long.MAX_VALUE;
        cluster.elect(false);
        await("an election without the store", this::isReplicated);
        for (int count = 0; count < 8; count++) {
            produce(cluster.leader().orElseThrow());
        }
        await("replication without the store", this::isReplicated);
        cluster.store.stalledUntilMs = 0;
        await("the backup after a stall", this::isWhole);
        world.run(10_000);
        cluster.store.settle();
        LogView before = cluster.leader().orElseThrow().log();
        Set<Long> left = BackupInvariants.offsets(Batch.local(before, before.logStartOffset()), 0);
        world.skipADay();
        eraseWhatWasLost();
        await("sweeping", () -> isWhole() && garbage().isEmpty());
        await(
                "the deletion of what compaction has removed",
                () -> mayLose
                        || left.containsAll(BackupInvariants.offsets(
                                invariants.read(pointer()), pointer().start())));
        long logBytes = cluster.leader().orElseThrow().log().sizeInBytes();
        TierTotals totals = pointer().totals();
        world.check(
                mayLose || totals.bytes() <= 2 * logBytes + 64 * totals.entries(),
                T14_RESTORES_ARE_WHOLE,
                "{} of a log with {} bytes",
                totals,
                logBytes);
        world.check(
                found(journal.image().tiers().storedAs(journal.topicId()).orElseThrow())
                                .offsets()
                        == pointer().next() - pointer().start(),
                T14_RESTORES_ARE_WHOLE,
                "a restore finds another copy than {}",
                pointer());
        world.run(0);
        return world.seen;
    }

    /** Former copies with lost records outlast their time, and are named, until an operator erases them. */
    private void eraseWhatWasLost() {
        if (lostCopy.isPresent()) {
            await(
                    "the warning",
                    () -> cluster.processes().stream()
                            .anyMatch(process -> !process.worker
                                    .status()
                                    .backup()
                                    .onlyCopies()
                                    .isEmpty()));
            world.run(5_000);
            world.check(
                    Optional.ofNullable(journal.image().tiers().tombstones().get(lostCopy.get()))
                            .flatMap(Tombstone::kept)
                            .isPresent(),
                    T4_ONLY_UNNAMED_OBJECTS_GO,
                    "the only copy of lost records is erased");
        }
        journal.image().tiers().tombstones().forEach((id, tombstone) -> {
            if (mayLose && tombstone.kept().equals(Optional.of(Tombstone.Kept.REPLACED))) {
                journal.alter(1, journal.brokerEpoch(1), new TierChange.Erase(id));
            }
        });
    }

    /** A replica that lacks copied records is elected, and its log grows past the copy's end before its worker looks. */
    private void replaceCopiedRecords() {
        Node behind = cluster.nodes.stream()
                .filter(node -> node.id != journal.partition().leader())
                .findFirst()
                .orElseThrow();
        keptDown = Optional.of(behind);
        behind.crash(cluster, Node.Loss.NOTHING);
        await("a leader", () -> cluster.leader().isPresent());
        produce(cluster.leader().orElseThrow());
        await(
                "the copy without a follower",
                () -> cluster.leader()
                        .filter(leader -> pointer().next() == leader.log().logEndOffset())
                        .isPresent());

        lostCopy = journal.image().tiers().storedAs(journal.topicId());
        long lostEnd = pointer().end();
        keptDown = Optional.empty();
        behind.start(cluster);
        behind.process().orElseThrow().starvedUntilMs = world.nowMs() + 5_000;
        journal.change(behind.id, true, List.of(behind.id));
        await(
                "an unclean election",
                () -> cluster.leader()
                        .filter(leader -> leader.process.node == behind)
                        .isPresent());
        for (int count = 0; count < 8; count++) {
            produce(cluster.leader().orElseThrow());
        }
        await("the backup after an unclean election", this::isWhole);
        lostCopy = lostCopy.filter(any -> pointer().start() < lostEnd
                && cluster.shape
                        .topicSettings()
                        .getOrDefault("retention.ms", "-1")
                        .equals("-1"));
    }

    private void step() {
        for (Node node : cluster.nodes) {
            node.disk.setTime(world.wallMs());
            if (world.chance(0.1) && !keptDown.equals(Optional.of(node))) {
                node.start(cluster);
            }
        }
        if (journal.topic().isEmpty()) {
            undelete();
            return;
        }
        cluster.replicas().forEach(replica -> invariants.learn(replica.log()));
        watch();
        disturb();
        if (journal.topic().isPresent()
                && journal.image().liveBroker(journal.partition().leader()).isEmpty()) {
            cluster.elect(false);
        }
        for (HostedReplica leader : cluster.leaders()) {
            if (world.fault(0.7)) {
                produce(leader);
            }
            endTransactions(leader);
        }
        cluster.replicas().forEach(HostedReplica::maintain);
        cluster.replicas().forEach(HostedReplica::compact);
    }

    /** Checks a load once it is done, and notes new copies. */
    private void watch() {
        TopicBackup backup = journal.image().tiers().backup(journal.topicId());
        if (copy.isPresent() && !backup.copy().equals(copy)) {
            world.note(World.Event.NEW_COPY, backup.copy());
        }
        copy = backup.copy();
        Optional<LogView> log = cluster.leader().map(HostedReplica::log);
        if (loading.isPresent() && log.isPresent()) {
            TierPointer load = loading.get();
            world.check(
                    log.get().logEndOffset() >= load.next() && log.get().logStartOffset() >= load.start(),
                    T14_RESTORES_ARE_WHOLE,
                    "{} leads without {}",
                    cluster.leader(),
                    load);
            invariants.compare(
                    "the loaded log",
                    Batch.local(log.get(), log.get().logStartOffset()),
                    log.get().logStartOffset());
            world.note(World.Event.LOAD, load);
            loading = loading.filter(any -> !backup.loads().isEmpty());
        }
    }

    private void disturb() {
        Node node = world.oneOf(cluster.nodes);
        boolean spare = journal.partition().isr().size() == 3;
        if (world.fault(0.012) && (mayLose || spare)) {
            node.crash(
                    cluster,
                    world.oneOf(mayLose ? List.of(Node.Loss.values()) : List.of(Node.Loss.NOTHING, Node.Loss.PROCESS)));
        }
        if (world.fault(0.012)) {
            node.process().ifPresent(process -> process.isolatedUntilMs = world.nowMs() + world.random.nextInt(3_000));
        }
        if (world.fault(0.02)) {
            cluster.elect(mayLose && world.chance(0.5));
        }
        if (world.fault(0.004)) {
            cluster.store.stalledUntilMs = world.nowMs() + world.random.nextInt(12_000);
        }
        if (world.fault(0.004) && pointer().version() > 0 && loading.isEmpty()) {
            deleted = journal.image().tiers().storedAs(journal.topicId());
            copy = Optional.empty();
            world.note(World.Event.TOPIC_DELETION);
            journal.<Controller.TopicsChanged>decide(
                    replyTo -> new Controller.DeleteTopics(List.of(journal.topicId()), replyTo));
        }
    }

    private void undelete() {
        if (cluster.processes().size() == cluster.nodes.size() && world.chance(0.1)) {
            TierChange.Restore restore =
                    found(deleted.orElseThrow()).restore(false).ofKept(deleted.get(), List.of());
            AlterTiers.Result result = journal.alter(1, journal.brokerEpoch(1), restore);
            world.check(
                    result.error() == Errors.NONE, T14_RESTORES_ARE_WHOLE, "the topic does not come back: {}", result);
            loading = Optional.of(restore.pointers().get(0));
            firstProducer += 4;
        }
    }

    /** The committed manifest. A restore may also find a later one, whose objects an attempt has lost. */
    private FoundTopic found(Uuid id) {
        try {
            FoundTopic found = new Restorer(cluster.store.bucket)
                    .all(List.of(cluster.store.keys.topic(id)), name -> true)
                    .get(0);
            FoundPartition partition = found.partitions().get(0);
            world.check(
                    partition.state() == FoundPartition.State.WHOLE,
                    T14_RESTORES_ARE_WHOLE,
                    "a restore finds {}",
                    partition.notes());
            return found;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Few keys, and many deletions. The first producer writes no transactions. */
    private void produce(HostedReplica leader) {
        int which = world.random.nextInt(3);
        long producer = firstProducer + which;
        SimpleRecord[] records = new SimpleRecord[1 + world.random.nextInt(3)];
        Arrays.setAll(
                records,
                index -> new SimpleRecord(
                        world.wallMs(),
                        Utils.utf8("key " + world.random.nextInt(1 + world.random.nextInt(60))),
                        world.chance(0.3) ? null : Utils.utf8("value " + world.random.nextInt(1_000))));
        int sequence = sequences.getOrDefault(producer, 0);
        invariants.learn(leader.log());
        AppendReply reply = leader.append(
                which == 0 || !world.faulty
                        ? MemoryRecords.withRecords(Compression.NONE, records)
                        : MemoryRecords.withTransactionalRecords(
                                Compression.NONE, producer, (short) 0, sequence, records),
                AppendOrigin.CLIENT);
        sequences.put(producer, sequence + records.length);
        firstProducer += reply instanceof AppendReply.Refused ? 4 : 0;
        invariants.learn(leader.log());
    }

    private void endTransactions(HostedReplica leader) {
        for (ProducerStateSummary open : leader.producers()) {
            if (open.transactionStartOffset() >= 0 && world.chance(world.faulty ? 0.3 : 1)) {
                TransactionEnd end = new TransactionEnd(
                        new TransactionalProducer(open.producerId(), (short) 0), 0, open.producerId() % 2 == 0, false);
                leader.append(MarkerBatch.of(end, world.wallMs()), AppendOrigin.COORDINATOR);
                invariants.learn(leader.log());
            }
        }
    }

    private TierPointer pointer() {
        TiersImage tiers = journal.image().tiers();
        return tiers.storedAs(journal.topicId())
                .map(id -> tiers.topic(id).pointer(0))
                .orElse(TierPointer.NONE);
    }

    private boolean isReplicated() {
        return journal.topic().isPresent()
                && journal.partition().isr().size() == 3
                && cluster.leader()
                        .filter(leader ->
                                leader.log().lastStableOffset() == leader.log().logEndOffset())
                        .isPresent();
    }

    /** The copy has the leader's log, and the leader says so. */
    private boolean isWhole() {
        return isReplicated()
                && loading.isEmpty()
                && cluster.leader()
                        .filter(leader -> pointer().next() == leader.log().logEndOffset()
                                && pointer().start() >= leader.log().logStartOffset()
                                && leader.process.worker.status().backup().partitions().stream()
                                        .anyMatch(one ->
                                                one.blockage().isEmpty() && world.wallMs() - one.wholeMs() < 2_000))
                        .isPresent();
    }

    private List<String> garbage() {
        Set<String> named = invariants.named(pointer());
        return cluster.store.bucket.keys("").stream()
                .filter(key -> !named.contains(key)
                        && Stamp.of(key)
                                .filter(stamp ->
                                        !key.contains(copy.orElseThrow().id().toString())
                                                || stamp.version() <= pointer().version())
                                .isPresent())
                .toList();
    }

    private void await(String what, BooleanSupplier done) {
        long untilMs = world.nowMs() + PATIENCE_MS;
        while (!done.getAsBoolean()) {
            if (world.nowMs() > untilMs) {
                world.check(
                        false,
                        T11_ALL_PROGRESSES,
                        "{} does not end: {}, {}, {}, {}",
                        what,
                        cluster.replicas(),
                        journal.image().tiers(),
                        cluster.processes().stream()
                                .map(process -> process.worker.status())
                                .toList(),
                        garbage());
            }
            world.run(STEP_MS);
        }
    }
}
