package io.ottla.actors.controller.state;

import io.ottla.actors.controller.LoadReport;
import io.ottla.actors.controller.state.balance.BalanceSettings;
import io.ottla.actors.controller.state.balance.Balancer;
import io.ottla.actors.controller.state.balance.KnownVotes;
import io.ottla.actors.controller.state.balance.Round;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.balance.BalanceMode;
import io.ottla.balance.BalanceStatus;
import java.util.List;
import java.util.Random;
import java.util.Set;

/** The planner of one controller over brokers with empty disks. Balancing is off, so only repairs move replicas. */
public final class Healer {
    private static final BalanceSettings OFF =
            new BalanceSettings(BalanceMode.OFF, 0, 1, 1, 0, 80, 70, List.of(), false, 0);

    private final Balancer balancer = new Balancer();
    private final long healAfterMs;
    private BalanceStatus status;
    private boolean busy = true;

    /** A broker is lost after this time. */
    public Healer(long healAfterMs) {
        this.healAfterMs = healAfterMs;
    }

    /** Plans if a round is due, as the controller does once a second. */
    public BalanceDecisions.Rebalance look(MetadataImage image, Set<Integer> answering, long nowMs) {
        boolean due = balancer.observe(image, answering, KnownVotes.NONE, healAfterMs, nowMs);
        if (!due && !busy) {
            return null;
        }
        Round round = balancer.round(image, reports(image), OFF, nowMs);
        busy = round.busy();
        status = round.status();
        return new BalanceDecisions.Rebalance(round.orders(), moves -> {});
    }

    private static List<LoadReport> reports(MetadataImage image) {
        List<LoadReport.DirectoryLoad> empty =
                List.of(new LoadReport.DirectoryLoad("/logs", 1L << 40, 1L << 40, false, false, false));
        return image.brokers().values().stream()
                .filter(broker -> !broker.fenced())
                .map(broker -> new LoadReport(
                        broker.id(), broker.incarnation(), image.sequenceNr(), empty, replicas(image, broker.id())))
                .toList();
    }

    private static List<LoadReport.TopicLoad> replicas(MetadataImage image, int broker) {
        return image.topics().all().stream()
                .map(topic -> new LoadReport.TopicLoad(
                        topic.id(),
                        topic.partitions().stream()
                                .filter(partition -> partition.replicas().contains(broker))
                                .map(partition -> new LoadReport.ReplicaLoad(
                                        partition.partition(), 0, LoadReport.NO_DIRECTORY, false, 0, 0, false))
                                .toList()))
                .toList();
    }

    /** The events of one look, by default rules. */
    List<MetadataEvent> tend(MetadataImage image, Set<Integer> answering, long nowMs) {
        return tend(new ControllerDecisions(new ControllerDefaults(1, 3, 100), new Random(1)), image, answering, nowMs);
    }

    List<MetadataEvent> tend(ControllerDecisions writer, MetadataImage image, Set<Integer> answering, long nowMs) {
        BalanceDecisions.Rebalance orders = look(image, answering, nowMs);
        return orders == null ? List.of() : writer.decide(image, orders).events();
    }

    /** That of the last round. */
    BalanceStatus status() {
        return status;
    }
}
