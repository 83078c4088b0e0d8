package io.ottla.coordinators.group;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.GroupSettings;
import io.ottla.actors.reply.Reply;
import io.ottla.coordinators.group.state.SeparateContexts;
import io.ottla.coordinators.group.state.share.ShareContext;
import io.ottla.coordinators.group.state.share.ShareSettings;
import io.ottla.coordinators.group.state.share.StateJob;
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

    private static ShareSettings shareSettings(BrokerSettings broker, Map<String, String> overrides) {
        return new ShareSettings(
                broker.getInt("group.share.max.size"),
                broker.getInt("message.max.bytes") / 2,
                GroupSettings.getInt("share.session.timeout.ms", overrides, broker),
                GroupSettings.getIntIfSet("share.heartbeat.interval.ms", overrides, broker),
                GroupSettings.getIntIfSet("share.assignment.interval.ms", overrides, broker)
                        .orElse(0));
    }
}
