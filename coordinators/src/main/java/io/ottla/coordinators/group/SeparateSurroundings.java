package io.ottla.coordinators.group;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.GroupSettings;
import io.ottla.actors.reply.Reply;
import io.ottla.coordinators.group.state.SeparateContexts;
import io.ottla.coordinators.group.state.share.ShareContext;
import io.ottla.coordinators.group.state.share.ShareSettings;
import io.ottla.coordinators.group.state.share.StateJob;
import io.ottla.coordinators.group.state.streams.StreamsContext;
import io.ottla.coordinators.group.state.streams.StreamsSettings;
import java.util.Map;

/** The environments of this node's groups that are neither classic nor consumer. Usable from any thread. */
record SeparateSurroundings(ConsumerSurroundings shared, Reply<StateJob> stateJobs) implements SeparateContexts {
    @Override
    public ShareContext shares(String groupId) {
        return new ShareContext(
                shared.settings(groupId, SeparateSurroundings::shareSettings),
                shared::topics,
                shared.load(),
                stateJobs);
    }

    @Override
    public StreamsContext streams(String groupId) {
        return new StreamsContext(
                shared.settings(groupId, SeparateSurroundings::streamsSettings), shared::topics, shared.load());
    }

    private static StreamsSettings streamsSettings(BrokerSettings broker, Map<String, String> overrides) {
        return new StreamsSettings(
                broker.getInt("group.streams.max.size"),
                broker.getInt("message.max.bytes") / 2,
                GroupSettings.getInt("streams.session.timeout.ms", overrides, broker),
                GroupSettings.getIntIfSet("streams.heartbeat.interval.ms", overrides, broker),
                GroupSettings.getInt("streams.initial.rebalance.delay.ms", overrides, broker),
                GroupSettings.getInt("streams.assignment.interval.ms", overrides, broker),
                GroupSettings.getInt("streams.task.offset.interval.ms", overrides, broker),
                new StreamsSettings.Copies(
                        GroupSettings.getInt("streams.num.standby.replicas", overrides, broker),
                        GroupSettings.getInt("streams.num.warmup.replicas", overrides, broker),
                        GroupSettings.getLong("streams.acceptable.recovery.lag", overrides, broker),
                        GroupSettings.getList("streams.rack.aware.assignment.tags", overrides, broker)));
    }

    private static ShareSettings shareSettings(BrokerSettings broker, Map<String, String> overrides) {
        return new ShareSettings(
                broker.getInt("group.share.max.size"),
                broker.getInt("message.max.bytes") / 2,
                GroupSettings.getInt("share.session.timeout.ms", overrides, broker),
                GroupSettings.getIntIfSet("share.heartbeat.interval.ms", overrides, broker),
                GroupSettings.getInt("share.assignment.interval.ms", overrides, broker));
    }
}
