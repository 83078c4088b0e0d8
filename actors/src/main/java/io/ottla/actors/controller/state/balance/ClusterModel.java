package io.ottla.actors.controller.state.balance;

import io.ottla.actors.config.Cordon;
import io.ottla.actors.controller.LoadReport;
import io.ottla.actors.controller.LoadReport.DirectoryLoad;
import io.ottla.actors.controller.LoadReport.ReplicaLoad;
import io.ottla.actors.controller.LoadReport.TopicLoad;
import io.ottla.actors.controller.state.placement.Racks;
import io.ottla.actors.controller.state.placement.VacatedBrokers;
import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.DrainedBrokers;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.Mover;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** The cluster as it will be when the reassignments under way are complete (safety rule B3), built from the metadata and the reports. */
final class ClusterModel {
    final MetadataImage image;
    final BalanceSettings settings;
    final List<BrokerModel> brokers = new ArrayList<>();

    /** In the order of topic names and numbers, so that the same cluster gives the same plan. */
    final List<PartitionModel> partitions = new ArrayList<>();

    final List<RunningMove> running = new ArrayList<>();

    private final Map<Integer, BrokerModel> brokersById = new HashMap<>();
    private final Map<Uuid, List<PartitionModel>> byTopic = new HashMap<>();

    /** Uses these reports as they are; the caller leaves out stale ones. The reports of {@code overdue} brokers are not waited for. */
    ClusterModel(
            MetadataImage image, Map<Integer, LoadReport> reports, Set<Integer> overdue, BalanceSettings settings) {
        this.image = image;
        this.settings = settings;
        addBrokers(reports, overdue);
        image.topics().all().stream()
                .sorted(Comparator.comparing(TopicImage::name))
                .forEach(this::addTopic);
        for (BrokerModel broker : brokers) {
            LoadReport report = reports.get(broker.id);
            if (report != null) {
                report.topics().forEach(topic -> addLoads(broker, topic));
            }
        }
        partitions.stream().filter(one -> one.image.isReassigning()).forEach(this::reserveArrivals);
        partitions.forEach(one -> one.replicas.forEach(replica -> replica.broker.weight += one.weight()));
    }

    private void addBrokers(Map<Integer, LoadReport> reports, Set<Integer> overdue) {
        Set<Integer> drained = DrainedBrokers.of(image);
        Set<Integer> vacated = VacatedBrokers.of(image);
        Set<DirectoryName> draining = BalanceRun.of(image).draining();
        Map<String, Integer> racks = new HashMap<>();
        Optional<String> assumed = Racks.assumed(image.brokers().values().stream()
                .filter(one -> !drained.contains(one.id()))
                .map(BrokerImage::rack)
                .toList());
        for (BrokerImage one : new TreeMap<>(image.brokers()).values()) {
            int index = brokers.size();
            LoadReport report = reports.get(one.id());
            boolean usable = !one.fenced() && !one.inControlledShutdown() && !drained.contains(one.id());
            int rack = one.rack()
                    .or(() -> assumed)
                    .map(name -> racks.computeIfAbsent(name, _ -> index))
                    .orElse(index);
            BrokerModel broker = new BrokerModel(one.id(), index, rack, usable && report != null);
            broker.lacksRack = one.rack().isEmpty() && assumed.isPresent();
            broker.active = usable;
            broker.vacated = vacated.contains(one.id());
            broker.reported = report != null;
            broker.silentForLong = overdue.contains(one.id());
            Optional<Cordon> cordon = Cordon.dynamic(image, one.id());
            for (DirectoryLoad load : report == null ? List.<DirectoryLoad>of() : report.directories()) {
                boolean cordoned = cordon.map(set -> set.covers(load.path())).orElse(load.cordonedAtStart());
                boolean drains = cordoned && draining.contains(new DirectoryName(one.id(), load.path()));
                broker.directories.add(new DirectoryModel(broker, load, cordoned, drains, settings));
            }
            brokers.add(broker);
            brokersById.put(broker.id, broker);
        }
    }

    private void addTopic(TopicImage topic) {
        List<PartitionModel> ofTopic = new ArrayList<>(topic.partitions().size());
        byTopic.put(topic.id(), ofTopic);
        boolean excluded = settings.excludes(topic.name());
        for (PartitionImage one : topic.partitions()) {
            PartitionModel partition = new PartitionModel(topic, one, !excluded && !one.pinned());
            for (Integer id : one.replicas()) {
                BrokerModel broker = brokersById.get(id);
                if (broker != null && !one.removingReplicas().contains(id)) {
                    ReplicaModel replica = new ReplicaModel(partition, broker);
                    replica.moved = one.addingReplicas().contains(id);
                    broker.leaders += partition.replicas.isEmpty() ? 1 : 0;
                    broker.replicas++;
                    broker.held.add(replica);
                    partition.replicas.add(replica);
                }
            }
            partitions.add(partition);
            ofTopic.add(partition);
        }
    }

    private void addLoads(BrokerModel broker, TopicLoad topic) {
        List<PartitionModel> known = byTopic.getOrDefault(topic.topicId(), List.of());
        for (ReplicaLoad load : topic.replicas()) {
            if (load.partition() < known.size()) {
                addLoad(broker, known.get(load.partition()), load);
            }
        }
    }

    private void addLoad(BrokerModel broker, PartitionModel partition, ReplicaLoad load) {
        partition.bytes = Math.max(partition.bytes, load.bytes());
        if (partition.image.leader() == broker.id) {
            partition.bytesPerSecond = load.bytesPerSecond();
        }
        DirectoryModel directory = broker.directories.get(load.directory());
        directory.reportedReplicas++;
        ReplicaModel replica = partition.on(broker);
        if (replica == null) {
            directory.usedBytes -= load.bytes();
            return;
        }
        replica.localBytes = load.bytes();
        replica.offline = load.offline();
        replica.directory = directory;
        if (load.movingTo() != LoadReport.NO_DIRECTORY) {
            DirectoryModel target = broker.directories.get(load.movingTo());
            directory.usedBytes -= load.bytes();
            replica.directory = target;
            replica.moved = true;
            target.reserve(load.bytes());
            target.reportedReplicas++;
            running.add(new RunningMove(
                    partition, broker.id, broker.id, directory.load.path(), target, load.movedByBalancer()));
        }
        replica.directory.replicas.add(replica);
    }

    private void reserveArrivals(PartitionModel partition) {
        List<Integer> leaving = partition.image.removingReplicas();
        int from = leaving.isEmpty() ? partition.image.leader() : leaving.get(0);
        for (int id : partition.image.addingReplicas()) {
            BrokerModel broker = brokersById.get(id);
            ReplicaModel replica = broker == null ? null : partition.on(broker);
            if (replica != null) {
                partition.copiedBytes = replica.localBytes;
                DirectoryModel target = replica.directory == null ? replica.broker.emptiest() : replica.directory;
                if (target != null) {
                    target.reserve(partition.bytes - replica.localBytes);
                    target.awaitsUnknownBytes |= partition.image.isr().stream().noneMatch(this::tellsSizes);
                }
            }
            running.add(new RunningMove(
                    partition,
                    from,
                    id,
                    "",
                    replica == null ? null : replica.directory,
                    partition.image.isMovedBy(Mover.BALANCER)));
        }
    }

    /**
     * Whether this broker has reported its replica sizes, or the report is not worth waiting for. A copy that begins without a known size
     * is cancelled if its target fills up.
     */
    boolean tellsSizes(int id) {
        BrokerModel broker = brokersById.get(id);
        return broker != null && (broker.reported || broker.silentForLong);
    }

    Optional<BrokerModel> broker(int id) {
        return Optional.ofNullable(brokersById.get(id));
    }

    @Nullable
    PartitionModel find(Uuid topicId, int number) {
        List<PartitionModel> known = byTopic.getOrDefault(topicId, List.of());
        return number < known.size() ? known.get(number) : null;
    }

    List<PartitionModel> partitionsOf(TopicImage topic) {
        return byTopic.getOrDefault(topic.id(), List.of());
    }

    List<BrokerModel> usableBrokers() {
        return brokers.stream().filter(broker -> broker.usable).collect(Collectors.toCollection(ArrayList::new));
    }

    Stream<DirectoryModel> directories() {
        return brokers.stream().flatMap(broker -> broker.directories.stream());
    }
}
