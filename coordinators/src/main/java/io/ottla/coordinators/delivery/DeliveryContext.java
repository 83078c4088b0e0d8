package io.ottla.coordinators.delivery;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.GroupSettings;
import io.ottla.actors.config.SettingsOfGroup;
import io.ottla.actors.metadata.Feature;
import io.ottla.actors.node.extension.OutboundContext;
import io.ottla.coordinators.delivery.state.DeliveryRules;
import io.ottla.coordinators.share.ShareStates;
import java.time.Clock;
import java.util.Map;
import java.util.function.Supplier;

/** What the share partitions of a node have in common. */
record DeliveryContext(
        OutboundContext node,
        ShareStates states,
        DeadLetterQueues deadLetters,
        ShareCounters counters,
        NamedCounters groupCounters,
        Clock clock) {
    /** Counts events for the node and for a group. */
    void count(String group, ShareCounters.Event event, long count) {
        counters.add(event, count);
        groupCounters.of(group).add(event, count);
    }

    /** The rules of a group, as they are at each call. */
    Supplier<DeliveryRules> rules(String group) {
        Supplier<DeliveryRules> with = new SettingsOfGroup<>(
                group, node.settings(), node.metadata(), (broker, own) -> read(broker, own, true));
        Supplier<DeliveryRules> without = new SettingsOfGroup<>(
                group, node.settings(), node.metadata(), (broker, own) -> read(broker, own, false));
        return () -> Feature.SHARE_VERSION.level(node.metadata().image()) > 1 ? with.get() : without.get();
    }

    private static DeliveryRules read(BrokerSettings broker, Map<String, String> own, boolean deadLetters) {
        return new DeliveryRules(
                GroupSettings.getInt("share.record.lock.duration.ms", own, broker),
                GroupSettings.getInt("share.delivery.count.limit", own, broker),
                GroupSettings.getInt("share.partition.max.record.locks", own, broker),
                GroupSettings.getString("share.isolation.level", own, broker).equals("read_committed"),
                GroupSettings.getBoolean("share.renew.acknowledge.enable", own, broker),
                GroupSettings.getString("share.auto.offset.reset", own, broker),
                deadLetters ? GroupSettings.getString("errors.deadletterqueue.topic.name", own, broker) : "",
                GroupSettings.getBoolean("errors.deadletterqueue.copy.record.enable", own, broker));
    }
}
