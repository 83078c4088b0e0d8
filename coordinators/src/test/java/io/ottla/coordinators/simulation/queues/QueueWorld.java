package io.ottla.coordinators.simulation.queues;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.simulation.cluster.ReplicaAccess;
import io.ottla.actors.simulation.cluster.SimulatedCluster;
import io.ottla.actors.simulation.cluster.Workload;
import io.ottla.coordinators.runtime.state.CoordinatorRecord;
import io.ottla.coordinators.share.state.SharePartitionId;
import io.ottla.coordinators.share.state.StoredState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;

/** One share group on one partition, with its state and its dead letters on partitions of their own. */
final class QueueWorld implements Workload {
    static final int RECORDS = 0;
    static final int STATES = 1;
    static final int LETTERS = 2;
    static final SharePartitionId ID = new SharePartitionId("workers", new Uuid(1, 1), 0);

    /** What the entries of the state partition stand for; the log holds their indexes. */
    final List<List<CoordinatorRecord>> decisions = new ArrayList<>();

    final Promises promises = new Promises(this);
    final QueueOperator operator = new QueueOperator(this);
    private final Set<QueueRule> broken;
    private final Map<Integer, LeaderTerm> leaders = new TreeMap<>();
    private final Map<Integer, StateTerm> coordinators = new TreeMap<>();
    private Optional<SimulatedCluster> begun = Optional.empty();
    private boolean peace;
    private boolean ordered;
    private long redriven;
    private long produced;
    private long finished;

    QueueWorld(Set<QueueRule> broken) {
        this.broken = broken;
    }

    boolean keeps(QueueRule rule) {
        return !broken.contains(rule);
    }

    SimulatedCluster cluster() {
        return begun.orElseThrow();
    }

    long nowMs() {
        return cluster().time().nowMs();
    }

    boolean isPeace() {
        return peace;
    }

    boolean isExcused() {
        return IntStream.range(0, partitions()).anyMatch(cluster()::isExcused);
    }

    long redriven() {
        return redriven;
    }

    /** Whether the group keeps the order of keys. */
    boolean isOrdered() {
        return ordered;
    }

    /** Each fifth record has none. */
    static OptionalInt keyOf(long offset) {
        return offset % 5 == 0 ? OptionalInt.empty() : OptionalInt.of(new SplittableRandom(offset).nextInt(12));
    }

    long finished() {
        return finished;
    }

    @Override
    public int partitions() {
        return 3;
    }

    @Override
    public boolean bringsAnOperator() {
        return true;
    }

    @Override
    public void begin(SimulatedCluster cluster) {
        begun = Optional.of(cluster);
        ordered = cluster.random().nextBoolean();
        operator.act();
        IntStream.range(0, 4).forEach(number -> new QueueWorker(this, "worker-" + number).fetch());
    }

    @Override
    public void tick(int node) {
        if (begun.isEmpty()) {
            return;
        }
        promises.requireKept();
        if (!peace && cluster().random().nextInt(3) == 0) {
            cluster().leadership(node, RECORDS).ifPresent(log -> log.append(produced++, error -> {}));
        }
        coordinator(node).ifPresent(StateTerm::tick);
        leader(node).ifPresent(LeaderTerm::tick);
    }

    Optional<LeaderTerm> leader(int node) {
        return term(leaders, node, RECORDS, term -> term.leadership, leadership -> new LeaderTerm(this, leadership));
    }

    Optional<StateTerm> coordinator(int node) {
        return term(coordinators, node, STATES, term -> term.leadership, leadership -> new StateTerm(this, leadership));
    }

    /** What a node is for a partition that it leads; made when the leadership is first looked at. */
    private <T> Optional<T> term(
            Map<Integer, T> terms,
            int node,
            int partition,
            Function<T, ReplicaAccess> of,
            Function<ReplicaAccess, T> begin) {
        return cluster()
                .leadership(node, partition)
                .map(leadership -> terms.compute(
                        node,
                        (key, before) ->
                                before != null && of.apply(before).lasts() ? before : begin.apply(leadership)));
    }

    /** Sends to the node that some node takes for the partition's leader. Now and then a copy comes much later. */
    void send(int from, int partition, IntConsumer delivery) {
        int to = cluster()
                .leaderAsSeenBy(
                        from == cluster().outside()
                                ? 1 + cluster().random().nextInt(cluster().nodes())
                                : from,
                        partition);
        if (to != 0) {
            cluster().send(from, to, () -> delivery.accept(to));
            if (!peace && cluster().random().nextInt(20) == 0) {
                cluster().time().after(cluster().random().nextInt(2_000), () -> delivery.accept(to));
            }
        }
    }

    @Override
    public void peace() {
        peace = true;
    }

    @Override
    public void check() {
        promises.requireKept();
        if (!isExcused()) {
            finished = leader(cluster().leaderOf(RECORDS))
                    .orElseThrow()
                    .leadership
                    .log()
                    .highWatermark();
            StoredState stored =
                    coordinator(cluster().leaderOf(STATES)).orElseThrow().stored();
            assertThat(stored.startOffset())
                    .as("Q3: the start offset in " + stored)
                    .isEqualTo(finished);
            redriven = operator.check();
        }
    }
}
