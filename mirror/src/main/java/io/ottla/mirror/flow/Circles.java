package io.ottla.mirror.flow;

import io.ottla.mirror.link.admin.LinkAdmin;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.TopicDescription;

/**
 * Finds the source's topics that a link mirrors from the flow's target. A copy under the same name would circle for ever, and the flow
 * would write its settings onto the original. Blocks.
 */
final class Circles {
    private final Flow flow;
    private final Cluster source;
    private final Cluster target;
    private Map<String, String> checkedIds = Map.of();
    private Set<String> circling = Set.of();

    Circles(Flow flow, Cluster source, Cluster target) {
        this.flow = flow;
        this.source = source;
        this.target = target;
    }

    /** Those of these topics that must not be copied. It asks the source when a topic is new, or with {@code again}. */
    Set<String> among(Map<String, TopicDescription> originals, boolean again) {
        Map<String, String> ids = new HashMap<>();
        originals.forEach((topic, original) -> ids.put(topic, Cluster.topicId(original)));
        ids.keySet().removeIf(topic -> !flow.rules().remote(topic).equals(topic) && !isHeartbeats(topic));
        if (again || !circling.stream().allMatch(this::isHeartbeats) || !ids.equals(checkedIds)) {
            Set<String> found =
                    new HashSet<>(ids.isEmpty() ? Set.of() : new LinkAdmin(source.admin()).mirroredFrom(target.id()));
            found.retainAll(ids.keySet());
            circling.stream()
                    .filter(topic -> !found.contains(topic))
                    .forEach(topic -> flow.problems().clear("circle of " + topic));
            found.stream()
                    .filter(topic -> !isHeartbeats(topic))
                    .forEach(
                            topic -> flow.problems()
                                    .report(
                                            "circle of " + topic,
                                            "not copied, because a link mirrors it from the flow's target: stop the flow, or exclude the topic"));
            circling = found;
            checkedIds = ids;
        }
        return circling;
    }

    /** Every flow selects these, and each copy would get a longer name. */
    private boolean isHeartbeats(String topic) {
        return flow.rules().policy.isHeartbeatsTopic(topic);
    }
}
