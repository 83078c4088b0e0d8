package io.ottla.coordinators.group;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.GroupSettings;
import io.ottla.actors.config.SettingsOfGroup;
import io.ottla.actors.metadata.MetadataCache;
import io.ottla.coordinators.group.state.assignor.Assignors;
import io.ottla.coordinators.group.state.assignor.TopicsView;
import io.ottla.coordinators.group.state.consumer.ConsumerContext;
import io.ottla.coordinators.group.state.consumer.ConsumerSettings;
import io.ottla.coordinators.group.state.consumer.MemberLoad;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** The environment of this node's consumer groups: settings, topics and the load they share. Usable from any thread. */
final class ConsumerSurroundings {
    private final Supplier<BrokerSettings> broker;
    private final MetadataCache metadata;
    private final HeartbeatPace pace = new HeartbeatPace();
    private volatile MetadataTopics topics;

    ConsumerSurroundings(Supplier<BrokerSettings> broker, MetadataCache metadata) {
        this.broker = broker;
        this.metadata = metadata;
        this.topics = MetadataTopics.first(metadata.image());
    }

    /** Those of one group; its settings are read anew when they change. */
    ConsumerContext of(String groupId) {
        return new ConsumerContext(settings(groupId, this::read), this::topics, pace);
    }

    /** What {@code read} makes of the broker's settings and a group's overrides. */
    <T> Supplier<T> settings(String groupId, BiFunction<BrokerSettings, Map<String, String>, T> read) {
        return new SettingsOfGroup<>(groupId, broker, metadata, read);
    }

    /** The load that the members of all kinds of groups put on this node. */
    MemberLoad load() {
        return pace;
    }

    /** The newest topics. Two threads may both find a new image; either's view of it will do. */
    TopicsView topics() {
        MetadataTopics newest = topics.at(metadata.image());
        topics = newest;
        return newest;
    }

    private ConsumerSettings read(BrokerSettings broker, Map<String, String> overrides) {
        String policy = broker.getString("group.consumer.migration.policy").toUpperCase(Locale.ROOT);
        return new ConsumerSettings(
                Assignors.of(broker.getList("group.consumer.assignors")),
                broker.getInt("group.consumer.max.size"),
                broker.getInt("message.max.bytes") / 2,
                GroupSettings.getInt("consumer.session.timeout.ms", overrides, broker),
                GroupSettings.getIntIfSet("consumer.heartbeat.interval.ms", overrides, broker),
                GroupSettings.getIntIfSet("consumer.assignment.interval.ms", overrides, broker),
                broker.getInt("group.consumer.regex.refresh.interval.ms"),
                policy.equals("UPGRADE") || policy.equals("BIDIRECTIONAL"),
                policy.equals("DOWNGRADE") || policy.equals("BIDIRECTIONAL"));
    }
}
