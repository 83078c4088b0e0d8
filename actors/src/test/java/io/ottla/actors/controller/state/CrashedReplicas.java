package io.ottla.actors.controller.state;

import io.ottla.actors.controller.Controller;
import io.ottla.actors.controller.LogHistory;
import io.ottla.actors.controller.LogsReported;
import io.ottla.actors.controller.state.partition.PartitionRules;
import io.ottla.actors.controller.state.upkeep.UpkeepSettings;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.storage.epoch.EpochStart;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;

/** A controller with one partition on three nodes, which crash and report their logs. */
abstract class CrashedReplicas {
    static final int NOBODY = PartitionImage.NO_LEADER;
    static final long MINUTE_MS = 60_000;

    ControllerDecisions decisions = controller(false);
    MetadataImage image = Clusters.with(Clusters.of(3), "orders", 3, List.of(List.of(1, 2, 3)));
    long nowMs = 5 * MINUTE_MS;

    void electUncleanly() {
        decide(new Controller.ElectLeaders(
                Controller.Election.UNCLEAN, List.of(new Controller.PartitionName("orders", 0)), TestRefs.nobody()));
    }

    static ControllerDecisions controller(boolean unclean) {
        return new ControllerDecisions(
                new ControllerDefaults(
                        1, 3, 10, new PartitionRules(2, unclean), new UpkeepSettings(false, 1, MINUTE_MS)),
                new Random(1));
    }

    /** A log with this end, and pairs of an epoch and its start. It starts with its first epoch, or else at its end. */
    static LogHistory log(long end, int... starts) {
        List<EpochStart> epochs = new ArrayList<>();
        for (int at = 0; at < starts.length; at += 2) {
            epochs.add(new EpochStart(starts[at], starts[at + 1]));
        }
        return LogHistory.of(epochs, starts.length == 0 ? end : starts[1], end, 0);
    }

    void fence(int... ids) {
        IntStream.of(ids).forEach(id -> decide(new Controller.FenceBroker(id, incarnation(id), "killed")));
    }

    /** Each returns from a crash before the next is fenced. */
    void restart(int... ids) {
        for (int id : ids) {
            fence(id);
            decide(Clusters.registration(id, UUID.randomUUID(), -1));
            decide(new Controller.BrokerReady(id, incarnation(id)));
        }
    }

    void report(int id, LogHistory log) {
        report(id, Optional.of(log));
    }

    void report(int id, Optional<LogHistory> log) {
        decide(new LogsReported(
                id,
                incarnation(id),
                List.of(new LogsReported.Log(topic().id(), 0, partition().leaderEpoch(), log))));
    }

    void pass(long ms) {
        pass(ms, Set.of());
    }

    void pass(long ms, Set<UUID> starting) {
        decide(new Controller.Tend(nowMs, Map.of(), starting));
        nowMs += ms;
        decide(new Controller.Tend(nowMs, Map.of(), starting));
    }

    void decide(Controller.Command command) {
        image = MetadataReplay.replay(image, decisions.decide(image, command).events());
    }

    UUID incarnation(int id) {
        return image.node(id).orElseThrow().incarnation();
    }

    TopicImage topic() {
        return image.topics().topic("orders").orElseThrow();
    }

    PartitionImage partition() {
        return topic().partition(0).orElseThrow();
    }

    int leader() {
        return partition().leader();
    }
}
