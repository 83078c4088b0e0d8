package io.ottla.tiernode.restore;

import io.ottla.actors.config.TopicSettings;
import io.ottla.actors.metadata.ConfigResource;
import io.ottla.tier.restore.FoundTopic;
import io.ottla.tier.saved.StatePart;
import io.ottla.tiernode.job.Action;
import io.ottla.tiernode.job.Execution;
import io.ottla.tiernode.job.Plan;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.KafkaException;

/**
 * Suspends the default retention of restored topics until their queues have offsets. Only those offsets keep unfinished jobs from
 * expiring (safety rule S2). Pure.
 */
final class RetentionHolds {
    /** A thousand years. Unlike -1, it tells a second run that no operator has set it. */
    static final String HELD = "31557600000001";

    private static final String RETENTION = "retention.ms";

    private final Survey.Here here;
    private final Set<String> withQueues;

    /** The saved retention of each topic that is held. */
    private final Map<String, String> held = new TreeMap<>();

    /** Gives a topic its saved retention, unless a group has not got its offsets. */
    record Release(String topic, String retentionMs) implements Action {
        @Override
        public void apply(Execution on) throws IOException {
            if (on.job().hasFailed("group")) {
                throw new KafkaException("nothing expires in it until all groups have their offsets");
            }
            new Action.Configure(ConfigResource.topic(topic), Map.of(RETENTION, retentionMs)).apply(on);
        }
    }

    RetentionHolds(Survey survey) {
        this.here = survey.here();
        this.withQueues = survey.groups().all().stream()
                .map(Survey.Group::saved)
                .filter(StatePart.Group::share)
                .flatMap(group -> group.offsets().stream())
                .map(StatePart.Offset::topic)
                .collect(Collectors.toSet());
    }

    /** The topic as it is to be created. */
    Survey.Topic holding(Survey.Topic topic) {
        FoundTopic found = topic.found();
        Map<String, String> saved = found.newest().topic().settings();
        boolean holds = here.image().topics().topic(found.name()).isPresent()
                ? HELD.equals(
                        here.image().config(ConfigResource.topic(found.name())).get(RETENTION))
                : withQueues.contains(found.name());
        if (!holds || !TopicSettings.namesDefaultRetention(saved)) {
            return topic;
        }
        held.put(found.name(), Objects.requireNonNull(saved.get(RETENTION)));
        return new Survey.Topic(
                found.as(found.name(), Map.of(RETENTION, HELD)),
                topic.onceEnded(),
                topic.whole(),
                topic.create(),
                topic.mended(),
                topic.inheritances());
    }

    /** Ends the holds of these topics, after the steps that give the groups their offsets. */
    void release(Set<String> restored, Plan plan) {
        held.keySet().retainAll(restored);
        held.forEach((topic, retentionMs) -> plan.change(
                "topic",
                topic,
                "its queues have their offsets, so its retention applies",
                new Release(topic, retentionMs)));
    }

    /** Tells which of these topics stay held. */
    void keep(Set<String> restored, Plan plan) {
        held.keySet().retainAll(restored);
        held.forEach((topic, retentionMs) -> plan.note(
                "topic",
                topic,
                "nothing expires in it until a restore has given its queues their offsets, or you run 'ottla topic alter "
                        + topic + " --config " + RETENTION + "=" + retentionMs + "'"));
    }
}
