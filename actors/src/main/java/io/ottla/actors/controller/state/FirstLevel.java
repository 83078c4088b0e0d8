package io.ottla.actors.controller.state;

import io.ottla.actors.controller.Controller;
import io.ottla.actors.metadata.Feature;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Decides the level of a cluster that several nodes begin: the highest level that all of them read. No broker is unfenced before that, so
 * no client sees a cluster with an undecided level.
 */
final class FirstLevel {
    /** How long the decision waits for a missing first node. If that node reads only a lower level, it is refused when it registers. */
    static final long PATIENCE_MS = 10_000;

    private final Map<Integer, Integer> readsById = new HashMap<>();
    private OptionalLong sinceMs = OptionalLong.empty();

    /** Notes the level of a registering process. Returns the events that set the cluster's level, if it can be decided now. */
    List<MetadataEvent> asked(MetadataImage image, Controller.RegisterBroker broker) {
        if (!ClusterLevel.undecided(image)) {
            return List.of();
        }
        readsById.put(broker.id(), broker.level());
        return settle(image, false);
    }

    /** The periodic check. Returns the events that set the cluster's level, if all nodes have reported or the wait is over. */
    List<MetadataEvent> tend(MetadataImage image, Controller.Tend tend) {
        if (!ClusterLevel.undecided(image)) {
            return List.of();
        }
        image.brokers()
                .forEach((id, broker) -> Optional.ofNullable(tend.reads().get(broker.incarnation()))
                        .ifPresent(level -> readsById.put(id, level)));
        sinceMs = OptionalLong.of(sinceMs.orElse(tend.nowMs()));
        return settle(image, tend.nowMs() - sinceMs.getAsLong() >= PATIENCE_MS);
    }

    private List<MetadataEvent> settle(MetadataImage image, boolean timeIsUp) {
        Set<Integer> nodes = new HashSet<>(readsById.keySet());
        nodes.addAll(image.brokers().keySet());
        boolean allTold = readsById.size() >= Math.max(nodes.size(), ClusterLevel.firstNodes(image));
        if (!allTold && (!timeIsUp || readsById.isEmpty())) {
            return List.of();
        }
        // A registered broker that has not told this controller its level may be of the oldest version.
        int level = nodes.stream()
                .map(id -> ClusterLevel.read(readsById.getOrDefault(id, 0)))
                .reduce(Feature.OTTLA_VERSION.max(), Math::min);
        return ClusterLevel.settleAt(level);
    }
}
