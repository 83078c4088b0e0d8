package io.ottla.server.schedule;

import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.PartitionView;
import io.ottla.limits.conventions.ScheduledTopic;
import io.ottla.limits.level.Capability;
import io.ottla.parts.NodeTroubles;
import io.ottla.parts.Part;
import io.ottla.parts.PartContext;
import io.ottla.parts.SettingGroup;
import io.ottla.parts.worker.Threads;
import io.ottla.protocol.Broker;
import io.ottla.web.LazyRoutes;
import io.ottla.web.endpoint.Endpoints;
import io.ottla.web.health.AlwaysReady;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.apache.kafka.common.config.ConfigDef;
import org.jspecify.annotations.Nullable;

/**
 * Delivers scheduled records on the node that leads their topic, and serves their list on every node. It has no thread on the others.
 * The node starts it, because it needs the node's broker.
 */
public final class SchedulePart implements Part {
    private static final long ELECTION_TICK_MS = 25;

    private final Broker broker;
    private final LongAdder delivered = new LongAdder();

    private volatile @Nullable Term term;
    private boolean hasThread;
    private boolean stopped;

    /** The part of this broker. */
    public SchedulePart(Broker broker) {
        this.broker = broker;
    }

    @Override
    public String name() {
        return "scheduler";
    }

    @Override
    public String role() {
        return EVERY_NODE;
    }

    @Override
    public SettingGroup settings() {
        return new SettingGroup("Scheduled records", "ottla.schedule.", new ConfigDef());
    }

    @Override
    public Running start(PartContext node) {
        Supplier<Optional<Term>> current = () -> Optional.ofNullable(term);
        ScheduleReport report = new ScheduleReport(current, delivered);
        node.export(report);
        NodeTroubles.of(node).add("scheduled records", report::troubles);
        watch(node);
        LazyRoutes routes = new LazyRoutes(
                PendingRecords.PATH,
                () -> new Endpoints(node.system(), node.observer(), new ScheduleEndpoints(node, broker, current).all())
                        .route());
        return new Running(routes, new AlwaysReady(name()), this::stop);
    }

    /** The partition of the scheduled records, if the cluster has it. */
    static Optional<PartitionImage> partition(MetadataImage image) {
        return image.topics()
                .topic(ScheduledTopic.NAME)
                .filter(_ -> image.allows(Capability.SCHEDULED_RECORDS))
                .flatMap(topic -> topic.partition(0));
    }

    private boolean isLeader() {
        return !stopped
                && partition(broker.metadata().image())
                        .filter(one -> one.leader() == broker.nodeId())
                        .isPresent();
    }

    private synchronized void watch(PartContext node) {
        long sequenceNr = broker.metadata().image().sequenceNr();
        if (!hasThread && isLeader()) {
            hasThread = true;
            Threads.daemon("ottla-mover", () -> lead(node)).start();
        }
        if (!stopped) {
            var _ = broker.metadata()
                    .reached(sequenceNr + 1, true)
                    .thenRunAsync(() -> watch(node), node.system().executionContext());
        }
    }

    private void lead(PartContext node) {
        while (prepare(node)) {
            Optional.ofNullable(term).ifPresent(Term::run);
            term = null;
            Threads.pause(ELECTION_TICK_MS);
        }
    }

    /** Begins a term once the replica leads. Returns false if the thread is to end. */
    private synchronized boolean prepare(PartContext node) {
        hasThread = isLeader();
        PartitionHandle replica = broker.partitions().find(ScheduleLog.PARTITION);
        PartitionView view = replica == null ? null : replica.leadingView();
        if (hasThread && replica != null && view != null && !node.isStarting()) {
            term = new Term(node, broker, new ScheduleLog(replica, view), delivered);
        }
        return hasThread;
    }

    private synchronized void stop() {
        stopped = true;
        Optional.ofNullable(term).ifPresent(Term::close);
    }
}
