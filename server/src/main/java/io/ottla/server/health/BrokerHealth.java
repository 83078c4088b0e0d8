package io.ottla.server.health;

import io.ottla.actors.metadata.RestartSafety;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.PartitionView;
import io.ottla.protocol.Broker;
import io.ottla.server.lifecycle.Awaits;
import io.ottla.web.health.Health;
import io.ottla.web.health.HealthCheck;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The broker is ready when it serves and each of its replicas has caught up once since the start. A replica that falls behind
 * later does not count: a slow follower must not take the node's leaders out of a load balancer.
 */
public final class BrokerHealth implements HealthCheck {
    private static final Logger log = LoggerFactory.getLogger(BrokerHealth.class);

    private final Broker broker;
    private final String name;
    private volatile Phase phase = Phase.STARTING;
    private List<TopicPartition> catchingUp = List.of();

    private enum Phase {
        STARTING,
        SERVING,
        STOPPING
    }

    public BrokerHealth(Broker broker, String name) {
        this.name = name;
        this.broker = broker;
    }

    /** The Kafka port answers from now on. */
    public synchronized void serving() {
        catchingUp = RestartSafety.catchingUp(broker.metadata().image(), broker.nodeId());
        phase = Phase.SERVING;
    }

    /** Whether {@link #serving} is still to come. */
    public boolean isStarting() {
        return phase == Phase.STARTING;
    }

    /** Reports not ready, and blocks for {@code ottla.shutdown.drain.ms} so that load balancers notice. */
    public void drain() {
        phase = Phase.STOPPING;
        long drainMs = broker.settings().get().getLong("ottla.shutdown.drain.ms");
        if (drainMs > 0) {
            log.info("draining for {} ms before the shutdown", drainMs);
            Awaits.pause(drainMs);
        }
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Health check() {
        if (phase == Phase.STOPPING) {
            return Health.notReady("the node is shutting down");
        }
        if (phase == Phase.STARTING
                || broker.metadata().image().liveNode(broker.nodeId()).isEmpty()) {
            return Health.notReady("opening its logs, or waiting for the controller");
        }
        if (broker.logDirs().allHang() || isSlowAndReplaced()) {
            return Health.notReady("all log directories are stalled");
        }
        int isolated = broker.partitions().isolatedLeaders();
        if (isolated > 0) {
            return Health.notReady("partitions that hear neither a controller nor their followers: " + isolated);
        }
        int behind = stillCatchingUp();
        return behind == 0 ? Health.ready() : Health.notReady("replicas that are still catching up: " + behind);
    }

    /** If all nodes have slow disks, the controller moves nothing, and they stay ready (safety rule M11). */
    private boolean isSlowAndReplaced() {
        return broker.logDirs().allStalled()
                && RestartSafety.hasGivenWay(broker.metadata().image(), broker.nodeId());
    }

    private synchronized int stillCatchingUp() {
        if (!catchingUp.isEmpty()) {
            Set<TopicPartition> behind =
                    Set.copyOf(RestartSafety.catchingUp(broker.metadata().image(), broker.nodeId()));
            catchingUp = catchingUp.stream()
                    .filter(behind::contains)
                    .filter(this::isOnline)
                    .toList();
        }
        return catchingUp.size();
    }

    /** A replica on a failed disk never catches up. */
    private boolean isOnline(TopicPartition partition) {
        PartitionHandle handle = broker.partitions().find(partition);
        PartitionView view = handle == null ? null : handle.view();
        return view != null && view.role() != PartitionView.Role.OFFLINE;
    }
}
