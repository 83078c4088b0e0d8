package io.ottla.streams.runtime.topics;

import io.ottla.streams.assignment.PartitionCounts;
import io.ottla.streams.runtime.Brokers;
import io.ottla.streams.runtime.Instance;
import io.ottla.streams.runtime.Settings;
import io.ottla.streams.runtime.TopicLookup;
import io.ottla.streams.runtime.earlier.AbandonedState;
import io.ottla.streams.runtime.restore.LocalState;
import io.ottla.streams.topology.TopologyPlan;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.streams.errors.MissingSourceTopicException;
import org.apache.kafka.streams.errors.TopologyException;

/** Checks the topics of an application and creates the internal ones. Nothing is created unless all checks pass. */
public record InternalTopics(Instance app, LocalState state) {
    /** The names of all topics, and the partition counts of the user's topics that the application reads. */
    private record Listing(Set<String> names, Map<String, Integer> inputs) {}

    /**
     * Returns the partition counts of all source topics. Blocks.
     *
     * @param seen the consumer's metadata. Its inputs count although the broker that answers here may not know them yet:
     *     the consumer rejoins only when its metadata changes, so nothing would correct an assignment without them.
     */
    public Map<String, Integer> prepare(Cluster seen) {
        return prepare(seen, app.streamsGroup());
    }

    /** Creates the internal topics that the leader's version of the application does not have. Blocks. */
    public void prepareBesideLeader() {
        prepare(Cluster.empty(), true);
    }

    private Map<String, Integer> prepare(Cluster seen, boolean racing) {
        Set<String> named = new TreeSet<>();
        app.plan().subtopologies().forEach(part -> named.addAll(part.sourceTopics()));
        named.removeAll(app.plan().repartitionTopics().keySet());
        Listing listing = TopicLookup.untilFound(
                app.time(), () -> list(seen), found -> found.inputs().keySet().containsAll(named));
        named.removeAll(listing.inputs().keySet());
        if (!named.isEmpty()) {
            throw new MissingSourceTopicException(
                    "The source topics " + named + " do not exist; create them before the application starts");
        }
        Set<String> repartitions = app.plan().repartitionTopics().keySet();
        Map<String, Integer> existing = app.brokers()
                .partitionCounts(Stream.concat(repartitions.stream(), app.changelogTopics().stream())
                        .filter(listing.names()::contains)
                        .toList());
        Map<String, Integer> counts = counts(app.plan(), listing.inputs(), existing);
        createMissing(counts, existing, listing.names(), racing);
        return counts;
    }

    static Map<String, Integer> counts(TopologyPlan plan, Map<String, Integer> inputs, Map<String, Integer> existing) {
        Map<String, Integer> fixed = new HashMap<>(inputs);
        plan.repartitionTopics().forEach((topic, enforced) -> fixed.compute(topic, (name, none) -> enforced));
        return PartitionCounts.resolve(
                fixed,
                plan.repartitionTopics().keySet(),
                StageOrder.of(plan.subtopologies(), inputs.keySet()),
                plan.copartitionGroups(),
                existing);
    }

    private Set<String> topicNames() {
        return Brokers.await(app.brokers().admin().listTopics().names());
    }

    private Listing list(Cluster seen) {
        Set<String> names = topicNames();
        Map<String, Integer> inputs = app.brokers()
                .partitionCounts(names.stream().filter(this::isInput).toList());
        seen.topics().stream()
                .filter(this::isInput)
                .forEach(topic ->
                        inputs.merge(topic, seen.partitionsForTopic(topic).size(), Math::max));
        inputs.keySet().forEach(app.plan()::requireOneSource);
        return new Listing(names, inputs);
    }

    private boolean isInput(String topic) {
        return app.plan().subtopologies().stream().anyMatch(part -> part.reads(topic))
                && !app.plan().repartitionTopics().containsKey(topic);
    }

    /** With {@code racing}, other members or the coordinator may create the same topics. */
    private void createMissing(
            Map<String, Integer> counts, Map<String, Integer> existing, Set<String> names, boolean racing) {
        Map<String, NewTopic> wanted = new TopicDefinitions(app).internal(counts);
        wanted.forEach((name, topic) -> {
            int count = existing.getOrDefault(name, topic.numPartitions());
            if (count != topic.numPartitions()) {
                throw new TopologyException("internal topic " + name + " has " + count + " partitions but needs "
                        + topic.numPartitions() + "; run 'ottla streams reset' or use a new application.id");
            }
        });
        Map<String, NewTopic> missing = new TreeMap<>(wanted);
        missing.keySet().removeAll(existing.keySet());
        if (missing.isEmpty()) {
            return;
        }
        AbandonedState abandoned = new AbandonedState(app, state);
        abandoned.find(missing.keySet(), names).ifPresent(reason -> {
            throw new TopologyException(reason);
        });
        Set<String> lost = abandoned.lost(missing.keySet());
        try {
            // Only the controller knows for sure that a topic is gone.
            CreateTopicsOptions options = new CreateTopicsOptions().validateOnly(!lost.isEmpty());
            Brokers.await(app.brokers()
                    .admin()
                    .createTopics(missing.values(), options)
                    .all());
            if (!lost.isEmpty()) {
                throw new TopologyException("the changelogs " + lost
                        + " are gone, so their stores would go on empty; run 'ottla streams reset'"
                        + " to build the state again from the inputs, or set " + Settings.ALLOW_ABANDONMENT + "=true");
            }
        } catch (TopicExistsException e) {
            if (!racing || !lost.isEmpty()) {
                throw new TimeoutException("An internal topic is still being created or deleted", e);
            }
        }
    }
}
