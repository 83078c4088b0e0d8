package io.ottla.actors.simulation.balance;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.actor.typed.ActorRef;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.controller.Controller;
import io.ottla.actors.controller.Controller.NewTopic;
import io.ottla.actors.controller.LoadReport;
import io.ottla.actors.controller.state.BalanceDecisions;
import io.ottla.actors.controller.state.ClusterLevel;
import io.ottla.actors.controller.state.ControllerDecisions;
import io.ottla.actors.controller.state.ControllerDefaults;
import io.ottla.actors.controller.state.EventsAndReply;
import io.ottla.actors.controller.state.balance.BalanceOrders;
import io.ottla.actors.controller.state.balance.BalanceRun;
import io.ottla.actors.controller.state.balance.BalanceSettings;
import io.ottla.actors.controller.state.balance.Balancer;
import io.ottla.actors.controller.state.balance.Move;
import io.ottla.actors.controller.state.balance.Round;
import io.ottla.actors.controller.state.partition.PartitionRules;
import io.ottla.actors.controller.state.placement.KnownDisks;
import io.ottla.actors.controller.state.upkeep.UpkeepSettings;
import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.Feature;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.remote.NodeAddress;
import io.ottla.balance.BalanceMode;
import io.ottla.balance.BalanceOrder;
import io.ottla.balance.BalanceStatus;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;

/** The real controller and balancer over {@link DiskBroker}s, in steps of one second. Every step is checked by {@link BalanceInvariants}. */
final class BalancedCluster {
    static final long GB = 1_000_000_000;
    static final long SETTLE_MS = 60_000;
    static final long COPY_BYTES_PER_STEP = GB;
    private static final long HEAL_AFTER_MS = 600_000;
    private static final int QUIET_STEPS = 30;
    private static final ActorRef<Object> NOBODY = TestInbox.create().getRef();

    final Random random;
    final Map<Integer, DiskBroker> brokers = new TreeMap<>();
    final Map<TopicIdPartition, Long> sizes = new LinkedHashMap<>();
    final List<Move> begun = new ArrayList<>();
    final BalanceInvariants invariants = new BalanceInvariants(this);
    final Sabotage sabotage;
    final SimulatedVotes votes;
    MetadataImage image = MetadataImage.EMPTY;
    BalanceStatus status;
    long nowMs;

    /** The share of reports that are lost or old, and of orders that reach the writer late. */
    double unreliability;

    private final Map<Integer, Report> lastReports = new HashMap<>();
    private final List<Runnable> lateOrders = new ArrayList<>();
    private ControllerDecisions decisions;
    private Balancer balancer;
    private KnownDisks disks;
    private long nextRoundMs;

    /** A report, and how many moves had finished when it was measured. */
    record Report(LoadReport load, long finishedMoves) {}

    BalancedCluster(long seed, boolean migrated, Set<BalanceRule> broken) {
        random = new Random(seed);
        sabotage = new Sabotage(this, broken);
        votes = new SimulatedVotes(this, seed % 2 == 0 ? 5 : 3);
        changeController();
        commit(
                migrated
                        ? List.of(new MetadataEvent.ClusterLevelRaised(5))
                        : ClusterLevel.atElection(MetadataImage.EMPTY));
        set("ottla.balance.settle.ms", SETTLE_MS);
    }

    BalancedCluster() {
        this(1, false, Set.of());
    }

    void changeController() {
        UpkeepSettings upkeep = new UpkeepSettings(true, 300_000, 60_000);
        decisions =
                new ControllerDecisions(new ControllerDefaults(1, 3, 10_000, PartitionRules.DEFAULT, upkeep), random);
        balancer = new Balancer();
        disks = KnownDisks.NONE;
        commit(List.of(new MetadataEvent.ControllerElected(1, image.controllerEpoch() + 1)));
        invariants.controllerChanged();
        nextRoundMs = nowMs;
    }

    DiskBroker join(int id, String rack, long... diskBytes) {
        DiskBroker broker = new DiskBroker(id, Optional.ofNullable(rack), diskBytes);
        brokers.put(id, broker);
        start(broker);
        return broker;
    }

    /** Brokers without racks, and with disks that never fill. */
    BalancedCluster join(int... ids) {
        IntStream.of(ids).forEach(id -> join(id, null, 100_000 * GB));
        return this;
    }

    void start(DiskBroker broker) {
        long epoch = Optional.ofNullable(image.brokers().get(broker.id))
                .map(BrokerImage::epoch)
                .orElse(-1L);
        broker.incarnation = new UUID(random.nextLong(), broker.id);
        broker.up = true;
        decide(new Controller.RegisterBroker(
                broker.id,
                broker.incarnation,
                "host",
                9092,
                broker.rack,
                NodeAddress.UNKNOWN,
                new UUID(0, broker.id),
                List.of(new Uuid(1, broker.id)),
                epoch,
                0,
                Feature.OTTLA_VERSION.max(),
                NOBODY.narrow()));
        decide(new Controller.BrokerReady(broker.id, broker.incarnation));
    }

    void stop(DiskBroker broker) {
        broker.up = false;
        decide(new Controller.FenceBroker(broker.id, broker.incarnation, "stopped"));
    }

    /** Creates a topic whose partitions have these sizes, on all their replicas. */
    void create(NewTopic wanted, LongSupplier bytes) {
        decide(new Controller.CreateTopics(List.of(wanted), false, NOBODY.narrow()));
        image.topics()
                .topic(wanted.name())
                .ifPresent(topic -> topic.partitions().forEach(partition -> {
                    TopicIdPartition id = new TopicIdPartition(topic.id(), partition.partition(), topic.name());
                    sizes.put(id, bytes.getAsLong());
                    partition
                            .isr()
                            .forEach(broker -> brokers.get(broker).replicas.get(id).bytes = sizes.get(id));
                    if (!wanted.assignments().isEmpty()) {
                        invariants.placedByOperator(id);
                    }
                }));
    }

    void create(String topic, int partitions, int replicas, long bytes) {
        create(new NewTopic(topic, partitions, replicas, Map.of(), Map.of()), () -> bytes);
    }

    void reassign(TopicIdPartition id, List<Integer> target) {
        var wanted = new Controller.Reassignment(
                new Controller.PartitionName(id.topic(), id.partition()), Optional.of(target));
        if (!decide(new Controller.ReassignPartitions(List.of(wanted), false, NOBODY.narrow()))
                .events()
                .isEmpty()) {
            invariants.placedByOperator(id);
        }
    }

    void set(String name, Object value) {
        alter(new ConfigResource(ConfigResource.Type.BROKER, ""), name, value.toString());
    }

    void order(BalanceOrder order, String argument) {
        if (alter(BalanceRun.PLACE, order.label(), argument).error() == Errors.NONE) {
            invariants.ordered(order, argument);
        }
    }

    Controller.ConfigResult alter(ConfigResource resource, String name, String value) {
        TestInbox<Controller.ConfigsAltered> inbox = TestInbox.create();
        var change = new Controller.ConfigChange(resource, Map.of(name, Optional.of(value)));
        decide(new Controller.AlterConfigs(List.of(change), false, inbox.getRef()))
                .answer(image.sequenceNr());
        return inbox.receiveMessage().results().get(0);
    }

    private EventsAndReply decide(Controller.Command command) {
        EventsAndReply verdict = decisions.decide(image, command);
        commit(verdict.events());
        return verdict;
    }

    private void commit(List<MetadataEvent> events) {
        if (events.isEmpty()) {
            return;
        }
        MetadataImage before = image;
        image = MetadataReplay.replay(before, sabotage.events(events));
        invariants.committed(before, image);
        brokers.values().stream().filter(broker -> broker.up).forEach(broker -> broker.follow(image));
        balancer.follow(sabotage.seen(image), sabotage.changeTime(nowMs));
        if (!BalanceDecisions.isAsPlanned(image, before)) {
            nextRoundMs = nowMs;
        }
    }

    PartitionImage partition(TopicIdPartition id) {
        return partition(image, id);
    }

    static PartitionImage partition(MetadataImage image, TopicIdPartition id) {
        return image.topics()
                .topic(id.topicId())
                .flatMap(topic -> topic.partition(id.partition()))
                .orElse(null);
    }

    void run(long seconds) {
        LongStream.range(0, seconds).forEach(second -> step());
    }

    /** Steps until the condition holds; fails after two simulated hours. */
    void runUntil(BooleanSupplier condition) {
        for (long limit = nowMs + 7_200_000; !condition.getAsBoolean(); step()) {
            assertThat(nowMs).as("the time for %s", status).isLessThan(limit);
        }
    }

    /** Runs until nothing has moved for ten minutes. */
    void runUntilQuiet() {
        long from = nowMs;
        runUntil(() -> nowMs - Math.max(from, invariants.lastMovingMs()) > 600_000);
    }

    void step() {
        nowMs += 1_000;
        copy();
        decide(new Controller.Tend(nowMs, Map.of()));
        votes.step(HEAL_AFTER_MS);
        decide(votes.known());
        boolean repairs = balancer.observe(sabotage.seen(image), upBrokers(), votes.known(), HEAL_AFTER_MS, nowMs);
        List<Runnable> late = List.copyOf(lateOrders);
        lateOrders.clear();
        if (repairs || nowMs >= nextRoundMs) {
            round();
        }
        late.forEach(Runnable::run);
        invariants.stepped();
    }

    Set<Integer> upBrokers() {
        return brokers.values().stream()
                .filter(broker -> broker.up)
                .map(broker -> broker.id)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private void copy() {
        for (DiskBroker broker : brokers.values()) {
            if (broker.up) {
                broker.copyWithin(COPY_BYTES_PER_STEP);
                List.copyOf(broker.replicas.keySet()).forEach(id -> fetch(broker, id));
            }
        }
    }

    private void fetch(DiskBroker broker, TopicIdPartition id) {
        PartitionImage partition = partition(id);
        DiskBroker.Replica replica = broker.replicas.get(id);
        if (replica == null
                || replica.offline
                || replica.disk.percent() >= 100
                || !partition.hasLeader()
                || partition.isr().contains(broker.id)) {
            return;
        }
        replica.bytes = Math.min(sizes.get(id), replica.bytes + COPY_BYTES_PER_STEP);
        if (replica.bytes == sizes.get(id)) {
            var proposal = new Controller.IsrProposal(
                    id.topicId(),
                    id.partition(),
                    partition.leaderEpoch(),
                    partition.partitionEpoch(),
                    Stream.concat(partition.isr().stream(), Stream.of(broker.id))
                            .map(one -> new Controller.ReplicaState(one, -1))
                            .toList());
            long epoch = image.brokers().get(partition.leader()).epoch();
            decide(new Controller.AlterPartitions(partition.leader(), epoch, List.of(proposal), NOBODY.narrow()));
        }
    }

    /** Plans at once, as a question for the plan does. */
    BalanceStatus round() {
        Map<Integer, Report> reports = reports();
        List<LoadReport> loads = reports.values().stream().map(Report::load).toList();
        BalanceSettings settings = BalanceSettings.of(BrokerSettings.defaults(), image);
        KnownDisks known = disks.with(loads, image.brokers().keySet(), settings.highPercent());
        if (!known.equals(disks)) {
            disks = known;
            decide(known);
        }
        Round round = sabotage.broken().contains(BalanceRule.R13_NO_REPAIR_FILLS_A_DISK)
                ? balancer.round(
                        image, loads.stream().map(BalancedCluster::withRoom).toList(), onlyRepairs(), nowMs)
                : balancer.round(sabotage.seen(image), loads, settings, nowMs);
        BalanceOrders orders = sabotage.orders(round.orders());
        invariants.planned(orders, round.directories(), reports);
        round.directories().forEach((id, places) -> places.forEach(brokers.get(id)::place));
        Balancer planner = balancer;
        Runnable write = () -> write(orders, planner);
        nextRoundMs = nowMs + (round.busy() ? 1_000 : QUIET_STEPS * 1_000);
        if (random.nextDouble() < unreliability) {
            lateOrders.add(write);
        } else {
            write.run();
        }
        status = round.status();
        return status;
    }

    void write(BalanceOrders orders) {
        write(orders, balancer);
    }

    private void write(BalanceOrders orders, Balancer planner) {
        MetadataImage before = image;
        decide(new BalanceDecisions.Rebalance(orders, moves -> {
                    planner.began(moves, nowMs);
                    begun.addAll(moves);
                    invariants.began(
                            before,
                            moves,
                            !before.topics().equals(orders.basis().topics()));
                }))
                .answer(image.sequenceNr());
        invariants.rebalanced(before, image, orders.repairs());
    }

    private Map<Integer, Report> reports() {
        Map<Integer, Report> reports = new TreeMap<>();
        for (int id : upBrokers()) {
            DiskBroker broker = brokers.get(id);
            if (random.nextDouble() >= unreliability) {
                LoadReport load = broker.report(image.sequenceNr(), partition -> sabotage.size(broker, partition));
                lastReports.put(id, new Report(load, invariants.finishedMoves()));
                reports.put(id, lastReports.get(id));
            } else if (lastReports.containsKey(id) && lastReports.get(id).load().sequenceNr() < image.sequenceNr()) {
                reports.put(id, sabotage.old(lastReports.get(id)));
            }
        }
        return reports;
    }

    /** For each broker, in how many partitions it is among these replicas. */
    Map<Integer, Integer> count(Function<PartitionImage, List<Integer>> replicas) {
        return count(image, replicas);
    }

    static Map<Integer, Integer> count(MetadataImage image, Function<PartitionImage, List<Integer>> replicas) {
        Map<Integer, Integer> counts = new TreeMap<>();
        image.brokers().keySet().forEach(id -> counts.put(id, 0));
        for (TopicImage topic : image.topics().all()) {
            topic.partitions().forEach(one -> replicas.apply(one).forEach(id -> counts.merge(id, 1, Integer::sum)));
        }
        return counts;
    }

    Map<Integer, Integer> replicas() {
        return count(PartitionImage::replicas);
    }

    Map<Integer, Integer> leaders() {
        return count(partition -> List.of(partition.leader()));
    }

    List<Move> copies() {
        return begun.stream().filter(move -> move.kind() == Move.Kind.REPLICA).toList();
    }

    private BalanceSettings onlyRepairs() {
        return BalanceSettings.of(BrokerSettings.of(Map.of(BalanceMode.SETTING, "off")), image);
    }

    private static LoadReport withRoom(LoadReport load) {
        List<LoadReport.DirectoryLoad> empty = load.directories().stream()
                .map(one -> new LoadReport.DirectoryLoad(
                        one.path(), 1L << 50, 1L << 50, one.failed(), one.cordonedAtStart(), one.holdsJournal()))
                .toList();
        return new LoadReport(load.brokerId(), load.incarnation(), load.sequenceNr(), empty, load.topics());
    }
}
