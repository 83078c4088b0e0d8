package io.ottla.actors.simulation.cluster;

import io.ottla.actors.controller.Controller.ForcedLogs;
import io.ottla.actors.controller.LogHistory;
import io.ottla.actors.controller.LogsReported;
import io.ottla.actors.controller.state.partition.ReportedLogs;
import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.node.forced.UnforcedTopics;
import io.ottla.actors.partition.Partition;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.PartitionRegistry;
import io.ottla.actors.partition.PartitionView;
import io.ottla.actors.partition.state.Brokers;
import io.ottla.limits.level.Capability;
import io.ottla.storage.LogContext;
import io.ottla.storage.config.LogDirectoryOptions;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.disk.DiskErrors;
import io.ottla.storage.segment.Deletion;
import io.ottla.storage.simulated.FileAccess;
import io.ottla.storage.simulated.InMemoryDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** A node: what its process knows, and what its disk keeps when the process is gone. */
final class SimulatedNode implements Brokers {
    private static final int WRITE_AHEAD_BYTES = 4_000;
    private static final long RECLAIM_MS = 200;
    private static final int LIST_MS = 400;
    private static final Path LOGS = Path.of("/logs");

    private final int id;
    private final SimulatedWorld world;
    private final SimulationRules rules;
    private final Random random;
    private final Map<Integer, SeenLog> logs = new TreeMap<>();
    private final Map<Integer, HostedReplica> replicas = new TreeMap<>();
    private final Map<Integer, CompletableFuture<Boolean>> deleting = new HashMap<>();
    private final List<Runnable> heldByPause = new ArrayList<>();
    private UnforcedTopics unforced = new UnforcedTopics(this::handles);

    /** What the file of {@link #unforced} says. */
    private Optional<ForcedLogs> forced = Optional.empty();

    private InMemoryDisk disk = new InMemoryDisk();
    private PartitionRegistry registry = new PartitionRegistry();
    private @Nullable LogDirectory directory;
    private Uuid logDir;
    private Optional<UUID> incarnation = Optional.empty();
    private MetadataImage image = MetadataImage.EMPTY;
    private long controllerTerm;
    private long cleanEpoch = -1;
    private long lastEpoch = -1;
    private boolean paused;
    private boolean unclean;
    private boolean mayLack;
    private boolean wasFull;

    SimulatedNode(int id, SimulatedWorld world) {
        this.id = id;
        this.world = world;
        this.rules = world.rules;
        this.random = world.random;
        logDir = newLogDir();
    }

    private Uuid newLogDir() {
        return new Uuid(random.nextLong(), random.nextLong());
    }

    int id() {
        return id;
    }

    boolean isUp() {
        return incarnation.isPresent();
    }

    boolean isRunning() {
        return isUp() && !paused;
    }

    /** Whether this is the node's process. */
    boolean isIn(UUID process) {
        return incarnation.isPresent() && incarnation.get().equals(process);
    }

    /** Whether this is the node's process, and it does not stand still. */
    boolean runs(UUID process) {
        return isIn(process) && !paused;
    }

    /** Runs a step of a process later, if it still lives then; after its pause if it stands still. */
    void after(UUID process, long delayMs, Runnable step) {
        world.time.after(delayMs, () -> {
            if (runs(process)) {
                step.run();
            } else if (isIn(process)) {
                heldByPause.add(step);
            }
        });
    }

    UUID incarnation() {
        return incarnation.orElseThrow();
    }

    MetadataImage image() {
        return image;
    }

    InMemoryDisk disk() {
        return disk;
    }

    LogDirectory directory() {
        return Objects.requireNonNull(directory);
    }

    Collection<HostedReplica> replicas() {
        return replicas.values();
    }

    Optional<HostedReplica> replica(int partition) {
        return Optional.ofNullable(replicas.get(partition));
    }

    /** The broker epoch of its last clean shutdown, -1 if that was none. */
    long cleanEpoch() {
        return rules.keeps(Rule.FORGET_UNCLEAN_BROKERS) ? cleanEpoch : lastEpoch;
    }

    /** Whether the process ended in a crash that the controller has not heard of. */
    boolean isUnclean() {
        return unclean;
    }

    /** Whether its disk may lack what it had when it was last in sync, and the controller has not heard of that. */
    boolean mayLack() {
        return mayLack;
    }

    /** The id of its only log directory. */
    Uuid logDir() {
        return logDir;
    }

    void start() {
        incarnation = Optional.of(new UUID(random.nextLong(), random.nextLong()));
        paused = false;
        disk.setTime(world.wallMs());
        directory = LogDirectory.open(disk, LOGS, LogDirectoryOptions.DEFAULT);
        UUID process = incarnation();
        directory.writeAhead().start(WRITE_AHEAD_BYTES, reclaim -> after(process, RECLAIM_MS, reclaim));
    }

    void pause(boolean on) {
        paused = on;
        if (!paused) {
            heldByPause.forEach(step -> after(incarnation(), 0, step));
            heldByPause.clear();
        }
    }

    /** The next write to a segment finds no space, so that the disk counts as full for 2 s. Once in a run, because that time doubles. */
    void fillDisk() {
        if (!wasFull) {
            wasFull = true;
            disk.beforeNext(FileAccess.WRITE, ".log", this::refuseAppend);
        }
    }

    /** A replay is no append: it writes bytes that had room before the crash. */
    private void refuseAppend(Path file) throws IOException {
        if (directory != null && !file.getParent().toString().endsWith("-stray")) {
            throw new IOException(DiskErrors.NO_SPACE_LEFT);
        }
    }

    /** The process is gone; what it had written is there. */
    void kill() {
        end();
        cleanEpoch = -1;
        unclean = true;
    }

    /** The power is gone, and with it what was not forced to disk: where acknowledgements wait for that, nothing that counts. */
    void losePower() {
        kill();
        mayLack = !rules.forced() || rules.switches();
        disk.powerGone(random);
        replayWriteAheadLog();
        logs.forEach((partition, log) -> log.readFiles(disk, LOGS.resolve(SimulatedWorld.TOPIC + "-" + partition)));
    }

    /** The invariants look at the segments as the next start will find them. */
    private void replayWriteAheadLog() {
        try {
            LogContext.create(disk, LOGS, LogDirectoryOptions.DEFAULT);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** The machine is gone; another one with an empty disk gets its number. */
    void loseDisk() {
        kill();
        mayLack = true;
        disk = new InMemoryDisk();
        logs.clear();
        forced = Optional.empty();
        logDir = newLogDir();
    }

    /** It ends in order: everything is on disk, and it says so when it starts again. */
    void shutDown() {
        registration().ifPresent(broker -> cleanEpoch = broker.epoch());
        directory().close();
        end();
    }

    private void end() {
        replicas.values().forEach(HostedReplica::stop);
        replicas.clear();
        deleting.clear();
        heldByPause.clear();
        unforced = new UnforcedTopics(this::handles);
        registry = new PartitionRegistry();
        directory = null;
        disk.processGone();
        incarnation = Optional.empty();
        controllerTerm = 0;

        image = MetadataImage.EMPTY;
    }

    /** The controller sends its metadata (rules C3 and C5). */
    void learn(long term, MetadataImage newer) {
        boolean older = term < controllerTerm || newer.sequenceNr() < image.sequenceNr();
        if (older && rules.keeps(Rule.IGNORE_OLDER_METADATA)) {
            return;
        }
        world.invariants.learned(incarnation(), term, newer.sequenceNr());
        controllerTerm = term;
        MetadataImage before = image;
        image = newer;
        if (newer == before || registration().isEmpty()) {
            return;
        }
        lastEpoch = registration().get().epoch();
        unclean = false;
        mayLack = false;

        image.topics().all().forEach(this::apply);
        if (registration(before).isEmpty()) {
            image.topics().all().forEach(topic -> unforced.found(topic.id()));
        }
        listUnforced();
        if (!image.brokers().equals(before.brokers())) {
            tellAll(new Partition.CheckFollowers());
        }
    }

    private void apply(TopicImage topic) {
        int minInSync = minInSync(topic.name());
        boolean wanted = Optional.ofNullable(
                        image.config(ConfigResource.topic(topic.name())).get("flush.messages"))
                .map("1"::equals)
                .orElse(rules.forced());
        boolean durable = unforced.configure(topic.id(), rules.logs(wanted)).isDurable()
                && (wanted || rules.keeps(Rule.LIST_BEFORE_RELAXING));
        for (PartitionImage partition : topic.partitions()) {
            if (partition.replicas().contains(id)) {
                open(topic, partition.partition(), minInSync, durable).decided(partition, minInSync, durable);
            } else {
                delete(topic, partition.partition());
            }
        }
    }

    private Collection<PartitionHandle> handles(Uuid topic) {
        return rules.keeps(Rule.FORCE_BEFORE_UNLISTING)
                ? replicas.values().stream().map(HostedReplica::handle).toList()
                : List.of();
    }

    /** A write takes any time. It may reach the disk although it fails, or although the process ends before it has heard of that. */
    private void listUnforced() {
        if (!image.allows(Capability.DURABLE_ELIGIBILITY) || registration().isEmpty()) {
            return;
        }
        UUID process = incarnation();
        unforced.beginWrite()
                .ifPresent(list -> after(process, random.nextInt(random.nextBoolean() ? 5 : LIST_MS), () -> {
                    boolean fails = random.nextInt(10) == 0;
                    if (!fails || random.nextBoolean()) {
                        forced = list.topics().map(topics -> new ForcedLogs(process, List.copyOf(topics)));
                    }
                    after(process, random.nextInt(20), fails ? unforced::notWritten : this::listed);
                }));
    }

    private void listed() {
        unforced.written().forEach(topic -> image.topics().topic(topic).ifPresent(this::apply));
        listUnforced();
    }

    /** What a registration says of the forced logs. */
    Optional<ForcedLogs> forced() {
        return forced.filter(unused -> rules.keeps(Rule.TELL_OF_FORCED_LOGS));
    }

    /** Whether the disk says that this process has forced all its logs. */
    boolean hasForcedAll() {
        return forced.filter(logs -> isIn(logs.incarnation()) && logs.except().isEmpty())
                .isPresent();
    }

    private void tellAll(Partition.Command command) {
        replicas.values().forEach(replica -> replica.handle().tell(command));
    }

    /** The controller says whether this process is fenced, before the metadata tells (rule M7). */
    void beat(long term, boolean fenced, long sequenceNr) {
        if (fenced && term >= controllerTerm && sequenceNr > image.sequenceNr()) {
            replicas.values().forEach(HostedReplica::fenced);
        }
    }

    private int minInSync(String topic) {
        return Optional.ofNullable(image.config(ConfigResource.topic(topic)).get("min.insync.replicas"))
                .map(Integer::valueOf)
                .orElse(SimulatedController.MIN_IN_SYNC);
    }

    private void delete(TopicImage topic, int partition) {
        HostedReplica replica = replicas.remove(partition);
        if (replica != null) {
            registry.remove(replica.handle());
            CompletableFuture<Boolean> deleted = new CompletableFuture<>();
            deleting.put(partition, deleted);
            replica.handle().tell(new Partition.Delete(false, deleted::complete));
        } else if (!deleting.containsKey(partition)) {
            directory()
                    .deleteIfThere(new TopicIdPartition(topic.id(), partition, topic.name()))
                    .ifPresent(Deletion::run);
        }
        logs.remove(partition);
    }

    private HostedReplica open(TopicImage topic, int partition, int minInSync, boolean durable) {
        return replicas.computeIfAbsent(partition, unused -> {
            TopicIdPartition name = new TopicIdPartition(topic.id(), partition, topic.name());
            CompletableFuture<Boolean> free = deleting.getOrDefault(partition, CompletableFuture.completedFuture(true));
            HostedReplica replica = new HostedReplica(world, this, name, minInSync, durable, free);
            registry.add(replica.handle());
            return replica;
        });
    }

    /** What this process says of its logs of partitions without a leader (rule M13). */
    LogsReported logsWithoutLeader() {
        List<LogsReported.Log> reported = new ArrayList<>();
        for (TopicImage topic : image.topics().all()) {
            for (PartitionImage partition : topic.partitions()) {
                replica(partition.partition())
                        .filter(replica -> ReportedLogs.areWanted(partition))
                        .flatMap(HostedReplica::view)
                        .filter(view -> view.leaderEpoch() == partition.leaderEpoch())
                        .map(PartitionView::log)
                        .map(LogHistory::of)
                        .ifPresent(history -> reported.add(new LogsReported.Log(
                                topic.id(),
                                partition.partition(),
                                partition.leaderEpoch(),
                                Optional.of(history)
                                        .filter(_ -> world.rules.keeps(Rule.COMPARE_LOGS)
                                                || partition.lastKnownLeader() == id))));
            }
        }
        return new LogsReported(id, incarnation(), reported);
    }

    /** Its own registration, if this very process is the registered one. */
    Optional<BrokerImage> registration() {
        return registration(image);
    }

    private Optional<BrokerImage> registration(MetadataImage metadata) {
        return Optional.ofNullable(metadata.brokers().get(id))
                .filter(broker ->
                        incarnation.isPresent() && broker.incarnation().equals(incarnation.get()));
    }

    @Override
    public boolean mayBeInSync(int brokerId, long brokerEpoch) {
        return image.liveBroker(brokerId)
                .filter(broker -> !broker.inControlledShutdown())
                .filter(broker -> brokerEpoch == -1 || broker.epoch() == brokerEpoch)
                .isPresent();
    }

    @Override
    public boolean isAlive(int brokerId) {
        return image.liveBroker(brokerId).isPresent();
    }

    /** What {@code MaintenanceSchedule} does, each now and then. */
    void maintain() {
        disk.setTime(world.wallMs());
        registry.fullDisks().measure(world.time.nowMs());
        unforced.check();
        listUnforced();
        if (random.nextInt(7) == 0) {
            tellAll(new Partition.CheckFollowers());
        }
        if (random.nextInt(30) == 0) {
            tellAll(new Partition.Maintain(world.wallMs()));
        }
        if (random.nextInt(60) == 0) {
            directory().checkpoint();
        }
    }

    /** The partitions whose logs this process has found on its disk. */
    List<Integer> found() {
        return directory().found().stream()
                .map(log -> log.partition().partition())
                .sorted()
                .toList();
    }

    /** What its logs were last seen to hold, also while it is down. */
    Map<Integer, SeenLog> logs() {
        return logs;
    }

    SeenLog log(int partition) {
        return logs.computeIfAbsent(partition, unused -> new SeenLog(world.removesRecords));
    }
}
